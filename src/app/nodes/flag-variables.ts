import { t } from '../../base/localize.ts';
import { componentIn, machinesOf, placeIn } from '../../host/analysis/machine.ts';
import type { Step } from '../../model/action.ts';
import type { Facts } from '../../model/facts.ts';
import { variableOfFlag } from '../../model/flags.ts';

/** etcd does not start if a flag and its variable are both set, so a step that sets such flags names the variables. */
export function nameVariables(step: Step, facts: Partial<Facts>): Step {
	const { members = [], setFlags = [], byHand } = step;
	const settings = setFlags.map(flag => flag.replace(/^--([\w-]+)/, (_whole, name: string) => variableOfFlag(name)));
	const hosts = settings.length > 0 ? (facts.hosts ?? []) : [];
	const paths = machinesOf(hosts).flatMap(({ state }) => {
		const etcd = componentIn(state, 'etcd');
		const isChanged = etcd !== undefined && members.some(({ name }) => name === etcd.flags['name']);
		const place = isChanged && placeIn(etcd, state, ...settings.map(setting => `${setting.split('=')[0]}=`));
		return place ? [place.path] : [];
	});
	const hint = t(
		'{0} has variables, and etcd refuses a flag together with its variable. Set {1} there instead.',
		[...new Set(paths)].join(', '),
		settings.map(setting => `\`${setting.includes('=') ? setting : `${setting}=true`}\``).join(', '),
	);
	return {
		...step,
		...(paths.length > 0 && { text: `${step.text} ${hint}` }),
		...(byHand && { byHand: byHand.map(each => nameVariables(each, facts)) }),
	};
}
