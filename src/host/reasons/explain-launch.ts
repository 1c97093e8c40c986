import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { HostComponent } from '../../model/shapes/host-component-shape.ts';
import { findFailedLaunch } from '../analysis/failed-launch.ts';
import { locateOn } from '../analysis/locate.ts';
import { filesOf, isRead, placeIn, type Machine } from '../analysis/machine.ts';
import { byHand, reloadUnits, startAgain, unitOf } from '../analysis/steps.ts';
import { quoteError } from './explain-log.ts';
import { componentFails, type Reason } from './explanation.ts';

/** The setting of a unit that each step of a start applies. Source: systemd.exec(5), "Process Exit Codes". */
const directives: readonly (readonly [error: RegExp, directive: string])[] = [
	[/status=200\//, 'WorkingDirectory='],
	[/status=203\/|: Executable /, 'ExecStart='],
	[/status=209\//, 'StandardOutput='],
	[/status=216\//, 'Group='],
	[/status=217\//, 'User='],
	[/status=226\//, 'ReadWritePaths='],
	[/environment files/, 'EnvironmentFile='],
];

/** Quotes systemd. The leads then compare the unit with those of the other hosts. */
export function explainLaunch(one: HostComponent, machine: Machine): Reason | undefined {
	const launch = findFailedLaunch(one, machine.state);
	if (!launch) {
		return undefined;
	}
	const { lines, error } = launch;
	const [, directive] = directives.find(([pattern]) => lines.some(line => pattern.test(line))) ?? [];
	const because = t('the unit of {0} fails: {1}', one.component, wholeMessage(error).replace(/\.$/, ''));
	const statuses = lines.filter(line => /status=2\d\d\//.test(line)).map(line => wholeMessage(line));
	return {
		...quoteError(because, error, one, machine),
		...pointAtUnit(one, machine, directive),
		evidence: statuses.length > 0 ? statuses : [t('{0} ends without a line in its journal.', one.component)],
	};
}

function pointAtUnit(one: HostComponent, machine: Machine, directive: string | undefined): Omit<Reason, 'because'> {
	const text = t('Check the unit and its drop-ins, and the user and the files that they name. Correct what is wrong.');
	const location = locateOn(machine, directive === undefined ? undefined : placeIn(one, machine.state, directive));
	return {
		...componentFails(),
		title: t('systemd unit cannot start its program'),
		location,
		steps: [
			byHand(machine, text, ['systemctl', 'cat', unitOf(one)]),
			// A line in the unit gets this step anyway.
			...(location ? [] : [reloadUnits(machine)]),
			...startAgain(one, machine),
		],
	};
}

/** systemd does not start a unit that it cannot load, and calls it inactive like one that was stopped. */
export function explainRefusedUnit(one: HostComponent, machine: Machine): Reason | undefined {
	const [before = '', last = ''] = (one.log?.lines ?? []).slice(-2);
	const [, time = '', error] = /^(\S+) \S+ systemd\[1\]: \S+: (.*)\. Refusing\.$/.exec(last) ?? [];
	const isEditedSince = filesOf(one, machine.state).some(
		({ use, modifiedAt }) => use === 'unit' && modifiedAt > Date.parse(time),
	);
	if (one.process || error === undefined || isEditedSince) {
		return undefined;
	}
	const [complaint, key = 'ExecStart'] = /Unknown key (?:name )?'(\w+)'.*/.exec(before) ?? [];
	return {
		...pointAtUnit(one, machine, `${key}=`),
		because: t('systemd refuses the unit of {0}: {1}', one.component, wholeMessage(error)),
		evidence: complaint === undefined ? [] : [wholeMessage(complaint)],
	};
}

/** Without any setting, etcd makes a new cluster in `default.etcd`. A fix of the error that it logs would let it do that. */
export function explainMissingSettings(one: HostComponent, machine: Machine): Reason | undefined {
	const { component, unit, flags, process, log } = one;
	const isBare =
		component === 'etcd' && unit !== undefined && Object.keys({ ...flags, ...process?.flags }).length === 0;
	const place = placeIn(one, machine.state, 'EnvironmentFile=', 'ExecStart=');
	if (!isBare || !place || !isRead(machine.state, 'files') || !log?.lines.some(line => line.includes('default.etcd'))) {
		return undefined;
	}
	const text = t(
		'Give the unit its settings back, with the former data directory. Do not let etcd start without them: it would form a new, empty cluster.',
	);
	return {
		...componentFails(),
		title: t('systemd unit passes no settings'),
		layer: 'setup',
		because: t('its unit gives it no settings: no flags, no --config-file, and no variables from an EnvironmentFile'),
		evidence: [t('Its log names default.etcd, the data directory of an etcd without settings.')],
		location: locateOn(machine, place),
		steps: [byHand(machine, text, ['systemctl', 'cat', unitOf(one)]), ...startAgain(one, machine)],
	};
}
