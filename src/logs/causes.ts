import { manualCause, type Cause } from '../engine/cause.ts';
import { exitReasonIn } from './exit-reasons.ts';
import { namesOf } from '../etcd/analysis/names.ts';
import type { Finding } from '../model/finding.ts';
import type { LogDigest, LogGroup } from '../model/log-facts.ts';
import { plain } from '../base/plain.ts';
import { t } from '../base/localize.ts';
import { componentExits, componentOfLog } from './component-exits.ts';
import { logLineOf } from './log-lines.ts';
import { manual } from '../model/action.ts';

/** Topics that appear when members cannot reach each other, or one is down. */
const symptoms = [
	'log/peer-lost',
	'log/no-leader',
	'log/leader-changes',
	'log/joining-failed',
	'log/not-published',
	'log/health-failing',
	'log/reads-waiting',
	'log/requests-failing',
	'log/slow-requests',
	'log/start-refused',
	'log/raft-broken',
	'log/tls-refused',
	'log/clients-impatient',
	'log/snapshot-transfer',
	'log/network-overloaded',
	'log/other-errors',
];

/** Only lines in this period before the end of the log describe the present state. */
const recentMs = 60_000;

function recentGroups({ groups, otherErrors, last: end }: LogDigest): LogGroup[] {
	return [...groups, ...otherErrors].filter(
		({ last, isBeforeStart }) => !isBeforeStart && (last === undefined || end === undefined || end - last < recentMs),
	);
}

function textsOf({ line, text = line, details }: LogGroup): string[] {
	return [text, ...details.map(({ value }) => `${text}: ${value}`)];
}

function findingsIn(log: LogDigest, findings: readonly Finding[]): Finding[] {
	return findings.filter(({ subject }) => subject.kind === 'file' && subject.document === log.document);
}

function exitIn(log: LogDigest): ReturnType<typeof exitReasonIn> {
	const texts = recentGroups(log).flatMap(textsOf);
	const component = componentOfLog(log);
	const ofEtcd = () =>
		exitReasonIn(
			texts.filter(text => !text.startsWith('Unable to authenticate the request')),
			t('this member'),
		);
	const ofComponent = () =>
		exitReasonIn(texts, component ?? (log.program === 'etcd' ? t('this member') : t('the component')), componentExits);
	const isClient =
		component !== undefined || log.groups.some(({ line }) => logLineOf(line)?.topic === 'etcd-unreachable');
	return isClient ? (ofComponent() ?? ofEtcd()) : (ofEtcd() ?? ofComponent());
}

/** The name of the member with this peer address, if the log contains it. */
function nameAt(address: string, { initialCluster = '' }: LogDigest): string {
	const own = initialCluster.split(',').find(entry => entry.endsWith(`//${address}`));
	return own?.split('=')[0] ?? address;
}

const memberExits = manualCause({
	id: 'log/member-exits',
	title: 'Log shows what failed',
	needs: ['logs'],
	explains: [
		...symptoms,
		'log/disk-full',
		'log/wal-damaged',
		'log/database-failing',
		'log/snapshot-damaged',
		'log/removed-member-running',
		'log/clusters-mixed',
		'log/etcd-unreachable',
		'log/container-restarting',
		'log/version-refused',
		'log/learner-not-ready',
		'log/data-corrupt',
		'log/api-server-unreachable',
		'log/out-of-memory',
		'log/retried-errors',
		'log/manifest-invalid',
		'log/runtime-unhealthy',
		'log/decryption-failing',
		'log/webhook-failing',
	],
	*find({ logs }, findings) {
		for (const log of logs) {
			const reason = exitIn(log);
			// A line that is too rare to be reported is not the reason for unrelated errors.
			if (reason && findingsIn(log, findings).some(({ check }) => check !== 'log/retried-errors')) {
				yield {
					because: reason.because,
					evidence: [reason.line],
					action: [manual(reason.action)],
					impact: 'redundancy',
					explains: findingsIn(log, findings),
				};
			}
		}
	},
});

const peersUnreachable = manualCause({
	id: 'log/peers-unreachable',
	title: 'Peers are not reachable',
	needs: ['logs'],
	explains: symptoms,
	*find({ logs }, findings) {
		for (const log of logs) {
			// Components also connect to other servers than etcd.
			const ofPeers = componentOfLog(log) === undefined ? /./ : /:2380$/;
			const failures = recentGroups(log)
				.flatMap(textsOf)
				.flatMap(text => [...text.matchAll(/dial tcp ([^ ]+:\d+): (?:connect: )?([\w/ ]+)/g)])
				.filter(([, address = '']) => ofPeers.test(address));
			for (const [reason, alike] of Map.groupBy(failures, ([, , why = '']) => why.trim())) {
				const peers = [...new Set(alike.map(([, address = '']) => nameAt(address, log)))];
				yield {
					because:
						peers.length === 1
							? t('{0} is not reachable: {1}', namesOf(peers), reason)
							: t('{0} are not reachable: {1}', namesOf(peers), reason),
					evidence: [t('{0} logs this about its peers.', log.document.replace(/^.*[/\\]/, ''))],
					action: [
						manual(
							t('Check whether etcd runs on these hosts, then the network path and the firewall to their peer ports.'),
						),
					],
					impact: 'outage',
					explains: findingsIn(log, findings),
				};
			}
		}
	},
});

const peersLost = manualCause({
	id: 'log/peers-lost',
	title: 'Member is alone',
	needs: ['logs'],
	explains: symptoms,
	isFallback: true,
	*find({ logs }, findings) {
		for (const log of logs) {
			const own = findingsIn(log, findings);
			const [lost, leaderless] = ['log/peer-lost', 'log/no-leader'].map(id => own.find(({ check }) => check === id));
			if (lost && leaderless) {
				yield {
					because: t('this member has lost its peers and has no leader'),
					evidence: [leaderless.message],
					action: [
						manual(
							t(
								'Check whether etcd runs on the other hosts, and the end of their logs. Do not restore a snapshot yet.',
							),
						),
					],
					impact: 'outage',
					explains: own,
				};
			}
		}
	},
});

/** What a program adds before the error that stopped it. */
const wrappers = /^(?:[^:"]*\b(?:failed|starting|preparing|command|exited|error)\b[^:"]*: )+/i;

const processEnded = manualCause({
	id: 'log/process-ended',
	title: 'Log ends with an error',
	needs: ['logs'],
	explains: ['log/start-refused', 'log/other-errors'],
	isFallback: true,
	*find({ logs }, findings) {
		for (const log of logs) {
			const last = recentGroups(log)
				// A server recovers from a panic in a request.
				.filter(({ isFatal, line }) => isFatal && !line.startsWith('Observed a panic'))
				.sort((a, b) => a.lineNumber - b.lineNumber)
				.at(-1);
			const own = findingsIn(log, findings);
			if (last && own[0]) {
				const text = textsOf(last).at(-1) ?? last.line;
				yield {
					because: t(
						'{0} stopped: {1}',
						componentOfLog(log) ?? t('the process'),
						plain(text.replace(wrappers, ''), 250).replace(/\.$/, ''),
					),
					evidence: [text],
					action: [manual(own[0].remedy)],
					impact: 'redundancy',
					explains: own,
				};
			}
		}
	},
});

/** Causes that can be found from logs alone. */
export const logCauses: readonly Cause[] = [memberExits, peersUnreachable, peersLost, processEnded];
