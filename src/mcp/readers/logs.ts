import { createLineFormatter } from '../../app/objects/log-text.ts';
import { ExpectedError } from '../../base/errors.ts';
import { keepLast } from '../../base/keep-last.ts';
import { t } from '../../base/localize.ts';
import { withoutMiddle } from '../../base/whole-message.ts';
import { hasPreviousRun } from '../../kubernetes/analysis/failing-part.ts';
import { containerStatusesOf } from '../../kubernetes/analysis/pods.ts';
import { LogStream } from '../../kubernetes/client/log-stream.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import type { Facts } from '../../model/facts.ts';
import type { KubeObject } from '../../model/kubernetes.ts';
import type { SavedLog } from '../../saved/saved.ts';
import type { Answer } from '../bounded.ts';
import { contains, isSystemNamespace, readLists } from '../evidence.ts';
import type { Evidence, ToolHost } from '../tool.ts';

interface NamedLog {
	readonly name: string;
	readonly isOfSystem: boolean;
	read(signal: AbortSignal): Promise<readonly string[]>;
}

/** Quorum defaults. The answer stays below the size at which `bounded` would cut off its end. */
const limits = { searched: 2000, lines: 100, line: 1200, characters: 24_000 };

export async function answerLogs(
	evidence: Evidence,
	input: { readonly log?: string; readonly contains?: string },
	host: ToolHost,
): Promise<Answer> {
	const { live, savedLogs = [] } = evidence;
	const { facts, missing } = await readLists(evidence, live ? ['pods'] : [], host.signal);
	const logs = [
		...(live ? (facts.pods?.objects ?? []).flatMap(pod => listLiveLogs(live, pod)) : []),
		...(savedLogs.length > 0 ? savedLogs.map(toNamedLog) : listRecordedLogs(facts)),
	];
	if (input.log === undefined) {
		const list = (isOfSystem: boolean): string[] => [
			...new Set(
				logs.filter(log => log.isOfSystem === isOfSystem && contains(log.name, input.contains)).map(({ name }) => name),
			),
		];
		return { logs: list(true), applicationLogs: list(false), missing };
	}
	const log = logs.find(({ name }) => name === input.log);
	if (!log) {
		throw new ExpectedError(
			[t('There is no log "{0}". Leave out "log" to list them.', input.log), ...missing].join(' '),
		);
	}
	if (!log.isOfSystem) {
		await host.demandApplicationLogs(evidence);
	}
	// Secrets go first. Otherwise, the filter could be used to guess one.
	const searched = (await log.read(host.signal)).map(createLineFormatter());
	const matching = searched.filter(line => contains(line, input.contains));
	const lines = matching.slice(-limits.lines).map(line => withoutMiddle(line, limits.line));
	while (JSON.stringify(lines).length > limits.characters) {
		lines.shift();
	}
	return { log: log.name, searchedLines: searched.length, earlierMatches: matching.length - lines.length, lines };
}

function joinName(isPrevious: boolean | undefined, ...parts: readonly (string | undefined)[]): string {
	return [...parts, isPrevious && 'previous'].filter(Boolean).join('/');
}

function isSystemProgram(name = ''): boolean {
	return /^(?:etcd|kubelet|kube-[a-z-]+|containerd|crio|cri-dockerd|(?:k3s|rke2)(?:-server|-agent)?)$/.test(name);
}

function listLiveLogs({ client }: OpenCluster, pod: KubeObject): NamedLog[] {
	const { namespace = '', name } = pod.metadata;
	return containerStatusesOf(pod).flatMap(status =>
		(hasPreviousRun(status) ? [false, true] : [false]).map((isPrevious): NamedLog => ({
			name: joinName(isPrevious, 'pod', namespace, name, status.name),
			isOfSystem: isSystemNamespace(namespace),
			read: async signal => {
				const lines: string[] = [];
				const stream = new LogStream({ namespace, pod: name, container: status.name }, limits.searched);
				await stream.read(
					client,
					isPrevious ? 'previous' : 'current',
					{ onLine: (text, time) => lines.push(`${time} ${text}`) },
					signal,
				);
				return lines;
			},
		})),
	);
}

function toNamedLog(log: SavedLog): NamedLog {
	const { node, unit, namespace, pod, container, isPrevious } = log.owner;
	const elsewhere = unit === undefined ? [`${log.origin.file}:${log.origin.line}`] : ['host', node, unit];
	return {
		name: joinName(isPrevious, ...(pod === undefined ? elsewhere : ['pod', namespace, pod, container])),
		isOfSystem: pod === undefined ? isSystemProgram(unit ?? container) : isSystemNamespace(namespace),
		read: async signal =>
			(await keepLast(log.lines(signal), { count: limits.searched, maxLength: 4_000_000 }, line => line.length)).kept,
	};
}

function listRecordedLogs({ hosts = [], podLogs = [], systemLogs = [], logTails = [] }: Partial<Facts>): NamedLog[] {
	const create = (name: string, isOfSystem: boolean, lines: readonly string[] = []): NamedLog[] =>
		lines.length > 0 ? [{ name, isOfSystem, read: async () => lines.slice(-limits.searched) }] : [];
	return [
		...hosts.flatMap(host =>
			('state' in host ? host.state.components : []).flatMap(({ component, log }) => [
				...create(joinName(false, 'host', host.name, component), isSystemProgram(component), log?.lines),
				...create(joinName(true, 'host', host.name, component), isSystemProgram(component), log?.previous),
			]),
		),
		...[...podLogs, ...systemLogs].flatMap(({ namespace, pod, container, previous, lines }) =>
			create(joinName(previous, 'pod', namespace, pod, container), isSystemNamespace(namespace), lines),
		),
		...logTails.flatMap(({ document, lines }) => create(document, false, lines)),
	];
}
