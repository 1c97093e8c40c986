import type { SshLogin } from '../../../app/nodes/open-node.ts';
import { componentIn } from '../../../host/analysis/machine.ts';
import { askHost, forPlan } from '../../../host/node/ask-host.ts';
import { lookAtData, lookAtHost } from '../../../host/node/collect.ts';
import { readHostState } from '../../../host/node/read-state.ts';
import { shellOn } from '../../../host/node/shell.ts';
import { readPastData } from '../../../host/state/past-data.ts';
import { startersOf, works } from '../../changes/hosts/services.ts';
import type { MemberStart } from '../../guard/member-start.ts';
import type { MemberFiles } from '../../guard/own-files.ts';
import { isRunning } from './count-votes.ts';
import type { GuardHosts, MemberHost } from './read-cluster.ts';

/** Reads a host as if it had the files of the start. Read-only. */
export async function readMemberFiles(
	{ shell, login, state: present }: MemberHost,
	{ name, texts }: Pick<MemberStart, 'name' | 'texts'>,
): Promise<MemberFiles> {
	const look = await lookAtHost(shell, { unit: login.unit }, texts);
	const { dataDir, walDir } = look;
	if (dataDir === undefined) {
		return { name, present, look };
	}
	const log = look.unit ?? componentIn(present, 'k3s')?.unit?.name ?? 'static-pod';
	const [data, past] = await Promise.all([
		lookAtData(shell, { dataDir, walDir }, []),
		askHost(shell, forPlan, facts => readPastData(facts, dataDir, log)),
	]);
	return { name, present, look, data, past };
}

/** Whether a start of the kubelet or the runtime would now also start the pod of etcd. */
export async function isRevived(
	{ ssh, secrets }: SshLogin,
	{ timeoutMs }: GuardHosts,
	signal: AbortSignal,
): Promise<boolean> {
	const state = await readHostState(shellOn(ssh, { secrets, signal }), { timeoutMs });
	return !isRunning(state) && startersOf(state).some(one => !works(one, state));
}
