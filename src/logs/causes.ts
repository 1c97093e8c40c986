import { t } from '../base/localize.ts';
import { wholeMessage } from '../base/whole-message.ts';
import { manualCause, type Cause } from '../engine/cause.ts';
import { namesOf } from '../base/name-list.ts';
import { manual } from '../model/action.ts';
import type { CheckId } from '../model/check-ids.ts';
import type { Finding } from '../model/finding.ts';
import type { LogDigest, LogGroup } from '../model/log-facts.ts';
import { logChecks } from './checks/index.ts';
import { describeGroup } from './describe-group.ts';
import { failureMessage } from './log-check.ts';
import { nameOfLog } from './log-name.ts';
import { currentGroups, groupsWith, reasonsOf, textsOf } from './log-reasons.ts';
import { rankReasons, type ReasonInLog } from './rank-reasons.ts';
import { nameOf, ownLayerOf } from './reason.ts';
import { ruleNamed } from './rules/lookup.ts';
import { topics } from './rules/topics.ts';

const symptoms = topics.filter(({ isSymptom }) => isSymptom).map(({ id }) => id);

/** What a program logs on its way out. */
const ofExit: readonly CheckId[] = ['log/start-refused', 'log/other-errors', 'log/retried-errors'];

/** Their last line only sums up the errors before it. */
const commands = ['kubeadm', 'kubectl', 'etcdctl'];

function findingsIn(log: LogDigest, findings: readonly Finding[]): Finding[] {
	return findings.filter(({ subject }) => subject.kind === 'file' && subject.document === log.document);
}

function findingsAbout(log: LogDigest, groups: readonly LogGroup[], findings: readonly Finding[]): Finding[] {
	const messages = [...new Set(groups)].map(group => describeGroup(log, group));
	return findingsIn(log, findings).filter(({ message }) => messages.some(each => message.startsWith(each)));
}

/** The findings of its own lines, and those that follow from it. */
function explainedBy({ log, reason, rule, messages, isFatal }: ReasonInLog, findings: readonly Finding[]): Finding[] {
	const breaksMember =
		isFatal || reason.target === 'etcd-peer' || (rule?.components?.[0] === 'etcd' && !rule.isRetried);
	const following = [
		...(breaksMember ? symptoms : []),
		...(isFatal || commands.includes(log.program ?? '') ? ofExit : []),
	];
	const own = findingsAbout(log, groupsWith(log, messages), findings);
	const message = failureMessage(log, reason);
	return findingsIn(log, findings).filter(
		finding => own.includes(finding) || finding.message === message || following.includes(finding.check),
	);
}

function isAboutPeers({ line }: LogGroup): boolean {
	return ['peer-lost', 'joining-failed'].includes(ruleNamed(line)?.topic ?? '');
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
	explains: logChecks.map(({ id }) => id),
	*find({ logs }, findings) {
		const all = logs.flatMap(log => reasonsOf(log).map(each => ({ ...each, log })));
		// `peersUnreachable` names these members.
		const others = all.filter(
			({ log, reason, rule, messages }) =>
				rule !== undefined ||
				!/\/(?:refused|timeout|no-route|closed)$/.test(reason.id) ||
				!groupsWith(log, messages).some(isAboutPeers),
		);
		for (const { cause, effects } of rankReasons(others)) {
			const { because, line, steps, layer } = cause.reason;
			const source = logs.length > 1 ? `${nameOfLog(cause.log.document)}: ` : '';
			yield {
				because,
				evidence: [`${source}${wholeMessage(line)}`],
				action: steps.map(({ text }) => manual(text)),
				impact: 'redundancy',
				layer,
				explains: [...new Set([cause, ...effects].flatMap(each => explainedBy(each, findings)))],
			};
		}
	},
});

const peersUnreachable = manualCause({
	id: 'log/peers-unreachable',
	title: 'Peers are not reachable',
	needs: ['logs'],
	explains: [...symptoms, 'log/tls-refused', 'log/other-errors'],
	*find({ logs }, findings) {
		for (const log of logs) {
			const failures = currentGroups(log)
				.filter(isAboutPeers)
				.flatMap(textsOf)
				.flatMap(text => [...text.matchAll(/dial tcp ([^ ]+:\d+): (?:connect: )?([\w/ ]+)/g)]);
			for (const [reason, alike] of Map.groupBy(failures, ([, , why = '']) => why.trim())) {
				const peers = [...new Set(alike.map(([, address = '']) => nameAt(address, log)))];
				yield {
					because:
						peers.length === 1
							? t('{0} is not reachable: {1}', namesOf(peers), reason)
							: t('{0} are not reachable: {1}', namesOf(peers), reason),
					evidence: [t('{0} logs this about its peers.', nameOfLog(log.document).replace(/^.*[/\\]/, ''))],
					action: [
						manual(
							t('Check whether etcd runs on these hosts, then the network path and the firewall to their peer ports.'),
						),
					],
					// What stops another member comes first.
					impact: logs.some(
						each =>
							reasonsOf(each).some(({ reason }) => reason.isSymptom !== true && reason.layer !== 'workloads') &&
							each !== log,
					)
						? 'redundancy'
						: 'outage',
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
	explains: [...symptoms, 'log/tls-refused', 'log/other-errors'],
	isFallback: true,
	*find({ logs }, findings) {
		for (const log of logs) {
			const own = findingsIn(log, findings);
			const [lost, leaderless] = ['log/peer-lost', 'log/no-leader'].map(id => own.find(({ check }) => check === id));
			const isCurrent = currentGroups(log).some(({ line }) => ruleNamed(line)?.topic === 'no-leader');
			if (lost && leaderless && isCurrent) {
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

/** The few words of a system error, such as "operation not supported", need their context. */
function withoutWrappers(text: string): string {
	const inner = text.replace(wrappers, '');
	return /^(?:operation not \w+|invalid argument|file exists|no such \w+|exit status \d+|EOF)$/.test(inner)
		? text
		: inner;
}

const processEnded = manualCause({
	id: 'log/process-ended',
	title: 'Log ends with an error',
	needs: ['logs'],
	explains: ['log/start-refused', 'log/other-errors'],
	isFallback: true,
	*find({ logs }, findings) {
		for (const log of logs) {
			const last = currentGroups(log)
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
						log.program === undefined ? t('the process') : nameOf({ program: log.program }),
						wholeMessage(withoutWrappers(text)).replace(/\.$/, ''),
					),
					evidence: [text],
					action: [manual(own[0].remedy)],
					impact: 'redundancy',
					layer: ownLayerOf(log.program),
					explains: own,
				};
			}
		}
	},
});

/** Causes that can be found from logs alone. */
export const logCauses: readonly Cause[] = [memberExits, peersUnreachable, peersLost, processEnded];
