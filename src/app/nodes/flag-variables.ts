import { t } from '../../base/localize.ts';
import { componentIn, filesOf, machinesOf, placeIn } from '../../host/analysis/machine.ts';
import type { Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { variableOfFlag } from '../../model/flags.ts';
import type { HostComponent, HostFile, HostState } from '../../model/host.ts';

/** A step that sets flags says where they take effect, if the hosts of its members have a file or variables instead. */
export function nameVariables(step: Step, facts: Partial<Facts>): Step {
	const { members = [], setFlags = [], byHand } = step;
	const settings = setFlags.map(flag => {
		const [name = '', value = 'true'] = flag.replace(/^--/, '').split(/=(.*)/);
		return { name, value };
	});
	const hints = machinesOf(settings.length > 0 ? (facts.hosts ?? []) : []).flatMap(({ state }) => {
		const etcd = componentIn(state, 'etcd');
		const isChanged = etcd !== undefined && members.some(({ name }) => name === etcd.flags['name']);
		return isChanged ? describePlace(settings, etcd, state) : [];
	});
	return {
		...step,
		text: [step.text, ...new Set(hints)].join(' '),
		...(byHand && { byHand: byHand.map(each => nameVariables(each, facts)) }),
	};
}

interface Setting {
	readonly name: string;
	readonly value: string;
}

function describePlace(settings: readonly Setting[], etcd: HostComponent, state: HostState): string[] {
	const file = state.distribution === 'etcd' ? filesOf(etcd, state).find(isYamlOfEtcd) : undefined;
	if (file) {
		const keys = settings.map(({ name, value }) => `\`${name}: ${value}\``).join(', ');
		return [t('etcd reads {0}, and then ignores flags and variables. Set {1} there instead.', file.path, keys)];
	}
	const place = placeIn(etcd, state, ...settings.map(({ name }) => `${variableOfFlag(name)}=`));
	const variables = settings.map(({ name, value }) => `\`${variableOfFlag(name)}=${value}\``).join(', ');
	return place
		? [
				t(
					'{0} has variables, and etcd refuses a flag together with its variable. Set {1} there instead.',
					place.path,
					variables,
				),
			]
		: [];
}

function isYamlOfEtcd({ use, text }: HostFile): boolean {
	return use === 'etcd-config' && /^(?:name|data-dir): /m.test(text);
}
