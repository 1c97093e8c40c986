import { MiB } from '../../base/bytes.ts';
import { memoize } from '../../base/memoize.ts';
import { withoutTerminalCodes } from '../../base/shell/terminal-codes.ts';
import { isZeroSilent, readsMetric } from '../../etcd/analysis/metrics.ts';
import { parseMetrics } from '../../etcd/client/metrics-text.ts';
import { mayBeForeign } from '../../etcd/import/read.ts';
import { readsApiServerMetric } from '../../kubernetes/analysis/etcd/api-server-metrics.ts';
import { parseLogLine } from '../../logs/log-line.ts';
import type { Sample } from '../../model/facts.ts';
import type { SavedOutput } from '../saved.ts';
import { forEachLine, LogTail, type NumberedLine } from './log-tail.ts';
import { isKernelFault } from './read-kernel.ts';
import { certificatesHead, memoryHead, mountsHead } from './read-machine.ts';
import { talosServicesHead } from './read-units.ts';

/** An output, with its lines sorted by what can be read from them. */
export interface ReadOutput {
	readonly node: string | undefined;
	readonly command: string;
	readonly file: string;
	/** Without metrics and the kernel's log. */
	readonly lines: readonly NumberedLine[];
	readonly kernel: readonly NumberedLine[];
	readonly isKernelLog: boolean;
	/** It has more than is kept. */
	readonly isCut: boolean;
	readonly metrics: { readonly of: 'etcd' | 'api-server'; readonly samples: readonly Sample[] } | undefined;
	/** When a page of metrics was made, to about two minutes. */
	readonly time: number | undefined;
}

const metricLine = /^# (?:HELP|TYPE) \w|^(?:etcd|apiserver|go|grpc|process|os)_\w+(?:\{| [\d-])/;
const kernelLine = /^(?:\w+ ?: +\w+ ?: )?\[(?: *\d+\.\d{6}|\w{3} \w{3} [ \d]\d [\d:]{8} \d{4}|\d{4}-[\dT:.-]+Z)\]:? /;
const heads = [
	/^# (?:HELP|TYPE) (?:etcd_|apiserver_|aggregator_|apiextensions_)/,
	/^ +Loaded: (?:loaded|masked) /,
	/^\W{0,4}UNIT +LOAD +ACTIVE +SUB /,
	/^STATE +(?:Running|Waiting|Preparing|Finished|Failed) *$/,
	/^CONTAINER(?: ID)? +IMAGE +CREATED +STATE +NAME /,
	talosServicesHead,
	mountsHead,
	memoryHead,
	certificatesHead,
];

export function isOutputHead(line: string): boolean {
	return heads.some(pattern => pattern.test(line));
}

/** Whether a text that begins like this is output about a machine or about etcd. */
export function looksLikeOutput(head: string): boolean {
	const lines = head.split('\n', 12);
	const isLog = /"level":|\b[IWEF]\d{4} \d\d:/.test(lines[0] ?? '') || parseLogLine(lines[0] ?? '') !== undefined;
	return kernelLine.test(lines[0] ?? '') || lines.some(isOutputHead) || (!isLog && mayBeForeign(lines.join('\n')));
}

/** Of the lines that are kept. `systemctl status --all` has about 1 MiB. */
export const maxLength = 16 * MiB;
const maxKernelLines = 500;
/** Go collects its garbage at least every two minutes. */
const clockMetric = 'go_memstats_last_gc_time_seconds';

/** Reads an output once, in limited memory. */
export const readOutput = memoize(async (output: SavedOutput, signal: AbortSignal): Promise<ReadOutput> => {
	const [lines, metrics]: [NumberedLine[], string[]] = [[], []];
	const kernel = new LogTail(maxKernelLines);
	const seen = { length: 0, isPage: false, isKernelLog: false, isEtcd: false, isApiServer: false };
	await forEachLine(output, signal, (written, number) => {
		const text = written.includes('\u001b') ? withoutTerminalCodes(written) : written;
		seen.isPage ||= metricLine.test(text);
		if (seen.isPage) {
			const name = /^\w*/.exec(text)?.[0] ?? '';
			seen.isEtcd ||= name.startsWith('etcd_server_');
			seen.isApiServer ||= name.startsWith('apiserver_');
			const isRead = readsMetric(name) || readsApiServerMetric(name) || name === clockMetric;
			if (isRead && (seen.length += text.length) <= maxLength) {
				metrics.push(text);
			}
		} else if (kernelLine.test(text) || text.includes(' kernel: ')) {
			seen.isKernelLog = true;
			kernel.add(isKernelFault(text) ? text : '', number);
		} else if ((seen.length += text.length + 1) <= maxLength) {
			lines.push({ text, number });
		}
	});
	const page = `${metrics.join('\n')}\n`;
	const [clock] = parseMetrics(page, name => name === clockMetric);
	return {
		node: output.node,
		command: output.command ?? '',
		file: output.origin.file,
		lines,
		kernel: kernel.list(),
		isKernelLog: seen.isKernelLog,
		isCut: seen.length > maxLength,
		metrics: seen.isApiServer
			? { of: 'api-server', samples: parseMetrics(page, readsApiServerMetric) }
			: seen.isEtcd
				? { of: 'etcd', samples: parseMetrics(page, readsMetric, isZeroSilent) }
				: undefined,
		time: clock?.value ? Math.round(clock.value * 1000) : undefined,
	};
});
