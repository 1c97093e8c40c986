import type { NodeChoice } from '../../app/nodes/node-choice.ts';
import { t } from '../../base/localize.ts';
import type { Source } from '../session.ts';
import { thisMachineKey } from './this-machine.ts';

/** The row of nodes that belong to no listed cluster. */
export function sourceOfNodes(choice: NodeChoice): Source {
	if (choice.kind === 'local') {
		return { key: thisMachineKey, name: t('This machine'), kind: 'nodes', skipVerify: false };
	}
	const name = choice.hosts.map(({ ssh }) => ssh.name).join(', ');
	return { key: `nodes:ssh:${name}`, name, kind: 'nodes', skipVerify: false };
}
