import { hostname } from 'node:os';
import { askHost, forPlan } from '../../host/node/ask-host.ts';
import { credentialsOf } from '../../host/node/read-credentials.ts';
import { openRootShell, type HostShell } from '../../host/node/shell.ts';
import { readStaticPod, readSurvey, type SurveyedNode } from '../certificates/survey.ts';
import { localHost, type HostSecrets, type SshHost } from '../../net/ssh/ssh-host.ts';
import { inOneRun } from '../../net/route/one-run.ts';
import { guardKubelets } from './guard/guard-kubelets.ts';
import { guardTimeoutMs } from './guard/read-cluster.ts';

interface Login {
	readonly ssh: SshHost;
	readonly secrets?: HostSecrets | undefined;
}

/** Reads the hosts, or this machine if there are none. Throws `ExpectedError` if one cannot be read. */
export function surveyCertificates(logins: readonly Login[], signal: AbortSignal): Promise<SurveyedNode[]> {
	return inOneRun(() => surveyHosts(logins.length > 0 ? logins : [{ ssh: localHost(hostname()) }], signal));
}

async function surveyHosts(given: readonly Login[], signal: AbortSignal): Promise<SurveyedNode[]> {
	const nodes = await Promise.all(
		given.map(async ({ ssh, secrets }: Login) => {
			const shell = await openRootShell(ssh, { secrets, signal });
			return { node: await surveyNode(shell.host, shell), login: { ssh: shell.host, secrets } };
		}),
	);
	const members = nodes.filter(({ node }) => node.hasEtcd && node.isRoot).map(({ login }) => login);
	const guards = await guardKubelets({ logins: members, timeoutMs: guardTimeoutMs }, signal);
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
