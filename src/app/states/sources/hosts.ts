import { dependsOn, findLayer } from '../../../model/dependencies/programs.ts';
import { mentions, type Closeness, type Difference, type Failing, type StateSource } from '../state-source.ts';
import { describeOnHost } from './host-differences.ts';
import { readHostGroups } from './host-items.ts';
import { proposeHostPutBack } from './host-put-back.ts';

/** Other nodes feel a change of these, too. */
const ofNetwork =
	/^(?:routes|network|firewall|kernel|\/etc\/(?:hosts|resolv\.conf|cni\/.*|haproxy\/.*|keepalived\/.*))$/;

function relate({ trouble: { parts }, text }: Failing, { item, before, node }: Difference): Closeness {
	const programs = [...(item.components ?? []), ...(before?.components ?? [])];
	const here = parts.filter(part => part.node === node);
	if (programs.length === 0) {
		const isNamed = item.name.startsWith('/') && mentions(text, item.name);
		return isNamed ? 'own' : here.length > 0 && ofNetwork.test(item.name) ? 'needed' : 'shared';
	}
	const isOwn = parts.some(part => programs.includes(part.component) && (part.node ?? node) === node);
	if (isOwn || (here.length > 0 && mentions(text, item.name))) {
		return 'own';
	}
	// Each pod of a node needs its kubelet and its runtime.
	const isNeeded = (program: string): boolean =>
		here.some(
			({ component }) => dependsOn(component, program) || ['runtime', 'kubelet'].includes(findLayer(program) ?? ''),
		);
	if (programs.some(isNeeded)) {
		return 'needed';
	}
	// etcd depends on no client, but does on its peers.
	const isEtcdFirst = parts[0]?.layer === 'etcd';
	return isEtcdFirst && !programs.includes('etcd') ? 'none' : 'shared';
}

/** What the machines show that were read. */
export const hostStates: StateSource = {
	name: 'hosts',
	readGroups: readHostGroups,
	describe: describeOnHost,
	relate: (_facts, failing) => difference => relate(failing, difference),
	proposePutBack: proposeHostPutBack,
};
