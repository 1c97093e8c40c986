import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import { localCommand } from '../../base/shell/local-command.ts';
import { liveVoters, type ClusterState } from '../cluster-state.ts';
import type { WayForward } from '../gate/gate.ts';

// What goes on after a refusal of the guard.

export function adviseAssessment(): string {
	return forFrontEnd({
		commandLine: t(
			'To compare the data of all members and find the way back, run `quorum recover assess --hosts FILE`.',
		),
		editor: t('To compare the data of all members and find the way back, use "Recover from Quorum Loss…".'),
	});
}

export function adviseDiagnosis(): string {
	return forFrontEnd({
		commandLine: t('To find the cause, run `quorum diagnose --ssh HOST…` with the hosts of all members.'),
		editor: t('To find the cause, check the nodes of all members.'),
	});
}

export function adviseReplacement(name: string): string {
	return forFrontEnd({
		commandLine: t(
			'If the other members have quorum, run `{0}`. Otherwise, run `quorum recover assess --hosts FILE`.',
			localCommand(['quorum', 'member', 'replace', name]),
		),
		editor: t('If the other members have quorum, replace {0}. Otherwise, use "Recover from Quorum Loss…".', name),
	});
}

/** The commands of the gate, with the endpoints and the certificates that the hosts have shown. */
export function describeWayForward({ text, commands }: WayForward, state: ClusterState): string[] {
	const endpoints = liveVoters(state).map(({ endpoint }) => endpoint);
	const lines = commands.map(words => {
		const access = words.includes('--endpoints') ? [] : ['--endpoints', endpoints.join(',')];
		const consent = words[0] === 'snapshot' ? [] : ['--unlock'];
		return `  ${localCommand(['quorum', ...words, ...access, ...state.etcdctlFlags, ...consent])}`;
	});
	const place = state.etcdctlFlags.length > 0 ? [t('These certificate files are on the hosts of the members.')] : [];
	return forFrontEnd({
		commandLine: [text, ...lines, ...place],
		editor: [t('Diagnose the cluster, and first fix the data of its members.')],
	});
}
