import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/setup/exec.mjs';
import { cluster, type NodeName } from '../support/kubeadm-cluster.ts';
import type { NodeFault } from './node-fault-recipes.ts';

const root = join(import.meta.dirname, '..', '..');
const recipes = readFileSync(join(import.meta.dirname, 'lab', 'node', 'recipes.sh'), 'utf8');

export const labScript = join(import.meta.dirname, 'lab', 'cluster.sh');
export const allNodes: readonly NodeName[] = ['cp1', 'cp2', 'cp3'];

/** Runs shell commands on a node, with the functions of the recipes. */
export function onNode(node: NodeName, commands: string): Promise<string> {
	// From standard input, so that the text is in no command line that a diagnosis or `pgrep` reads.
	const input = `${recipes}\ncd /etc/kubernetes\n{\n:\n${commands}\n} </dev/null`;
	return run(labScript, ['on', node, 'bash', '-e'], { input });
}

/** Copies the built command line to a node, as `quorum`. */
export async function installQuorum(node: NodeName): Promise<void> {
	const copy = `tar -C "$1" -c --exclude='*.map' dist package.json | "$2" on "$3" tar -C /opt -x
		"$2" on "$3" test -x /opt/node || "$2" on "$3" install /dev/stdin /opt/node <"$4"`;
	await run('bash', ['-ec', copy, 'copy', root, labScript, node, process.execPath]);
	const launcher = '#!/bin/sh\\nexec /opt/node /opt/dist/cli.js "$@"\\n';
	await cluster.on(node, `printf '${launcher}' >/usr/local/bin/quorum; chmod +x /usr/local/bin/quorum`);
}

/** The limit allows for the delay with which the kubelet restarts a container that has failed several times. */
export const untilNodeWorks = (node: NodeName): Promise<string> => onNode(node, 'within 120 works');

export const nodesOf = (fault: NodeFault): readonly NodeName[] => (fault.isOnAllNodes ? allNodes : ['cp3']);

export async function makeFault(fault: NodeFault): Promise<void> {
	const { make, later = '', until } = fault;
	await Promise.all(nodesOf(fault).map(node => onNode(node, `save; ${fault.isLive ? '' : 'off'}\n${make}`)));
	await Promise.all(
		nodesOf(fault).map(node =>
			onNode(node, `systemctl start kubelet\n${later}\nshows() { ${until}; }; within 90 shows; sleep 3`),
		),
	);
}

/** Leaves the nodes as they were before the fault, or as the repair left them. */
export async function removeFault(fault: NodeFault, isRepaired: boolean): Promise<void> {
	const undo = isRepaired ? '' : `restore\n${fault.undo ?? ''}`;
	await Promise.all(
		nodesOf(fault).map(async node => {
			await onNode(node, `${undo}\n${fault.cleanUp ?? ''}\nsystemctl start kubelet`);
			await untilNodeWorks(node);
		}),
	);
}
