import { hostname } from 'node:os';
import { join } from 'node:path';
import { stateFolder } from '../../base/node/state-folder.ts';
import { askHost, forPlan } from '../../host/node/ask-host.ts';
import { credentialsOf } from '../../host/node/read-credentials.ts';
import { localShell, openRootShell, type HostShell } from '../../host/node/shell.ts';
import type { HostSecrets, SshHost } from '../../net/ssh/ssh-host.ts';
import { readSurvey, type SurveyedNode } from '../certificates/survey.ts';

interface Login {
	readonly ssh: SshHost;
	readonly secrets?: HostSecrets | undefined;
}

/** Reads the hosts, or this machine if there are none. Throws `ExpectedError` if one cannot be read. */
export async function surveyCertificates(logins: readonly Login[], signal: AbortSignal): Promise<SurveyedNode[]> {
	if (logins.length === 0) {
		const name = hostname();
		return [await surveyNode({ name, destination: name, sudo: false, isLocal: true }, localShell(name, signal))];
	}
	return Promise.all(
		logins.map(async ({ ssh, secrets }) => {
			const shell = await openRootShell(ssh, { secrets, signal, sharing: join(stateFolder(), 'ssh') });
			return surveyNode(shell.host, shell);
		}),
	);
}

export function surveyNode(host: SshHost, shell: HostShell): Promise<SurveyedNode> {
	return askHost(shell, forPlan, (facts, clock) => ({
		host,
		...clock,
		...readSurvey(facts, credentialsOf(facts, [])),
	}));
}
