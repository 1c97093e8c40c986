import { hostname } from 'node:os';
import { join } from 'node:path';
import { stateFolder } from '../../base/node/state-folder.ts';
import { askHost, forPlan } from '../../host/node/ask-host.ts';
import { credentialsOf } from '../../host/node/read-credentials.ts';
import { openRootShell, type HostShell } from '../../host/node/shell.ts';
import type { HostSecrets, SshHost } from '../../net/ssh/ssh-host.ts';
import { readStaticPod, readSurvey, type SurveyedNode } from '../certificates/survey.ts';
import { guardKubelets } from './guard/guard-kubelets.ts';
import { guardTimeoutMs } from './guard/read-cluster.ts';

interface Login {
	readonly ssh: SshHost;
	readonly secrets?: HostSecrets | undefined;
}

/** Reads the hosts, or this machine if there are none. Throws `ExpectedError` if one cannot be read. */
export async function surveyCertificates(logins: readonly Login[], signal: AbortSignal): Promise<SurveyedNode[]> {
	const sharing = join(stateFolder(), 'ssh');
	const name = hostname();
	const given = logins.length > 0 ? logins : [{ ssh: { name, destination: name, sudo: false, isLocal: true } }];
	const nodes = await Promise.all(
		given.map(async ({ ssh, secrets }: Login) => {
			const shell = await openRootShell(ssh, { secrets, signal, sharing });
			return { node: await surveyNode(shell.host, shell), login: { ssh: shell.host, secrets } };
		}),
	);
	const members = nodes.filter(({ node }) => node.hasEtcd && node.isRoot).map(({ login }) => login);
	const guards = await guardKubelets({ logins: members, timeoutMs: guardTimeoutMs, sharing }, signal);
	return nodes.map(({ node }) => {
		const guard = guards.find(({ condition }) => condition.own.host === node.host.name);
		return guard ? { ...node, guard } : node;
	});
}

export function surveyNode(host: SshHost, shell: HostShell): Promise<SurveyedNode> {
	return askHost(shell, forPlan, (facts, clock) => ({
		host,
		...clock,
		...readSurvey(facts, credentialsOf(facts, readStaticPod(facts, 'kube-apiserver'))),
	}));
}
