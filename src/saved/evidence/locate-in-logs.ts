import { wholeMessage } from '../../base/whole-message.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { machinesOf } from '../../host/analysis/machine.ts';
import { digestOwnLog } from '../../logs/explain.ts';
import { standardInput } from '../../logs/log-name.ts';
import { reasonsOf } from '../../logs/log-reasons.ts';
import { quoteLine } from '../../logs/quote-line.ts';
import type { FoundCause } from '../../model/cause.ts';
import type { Facts } from '../../model/facts.ts';
import { findingKey, locateLine, type Finding } from '../../model/finding.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import type { Origin } from '../saved.ts';

interface QuotableLog {
	/** Of its pod or its host. */
	readonly name: string;
	readonly program: string;
	readonly lines: readonly string[];
	readonly origin: { readonly file: string; readonly lines: readonly number[] } | undefined;
}

/** Gives each cause without a place the line of the log that it quotes, or else that with the state of its component. */
export function withLogLocations(report: Report, facts: Partial<Facts>): Report {
	const machines = machinesOf(facts.hosts ?? []);
	const logs: QuotableLog[] = [
		...(facts.podLogs ?? []).map(({ pod, container, lines, origin }) => ({
			name: pod,
			program: container,
			lines,
			origin,
		})),
		...machines.flatMap(({ name, state }) =>
			state.components.flatMap(({ component: program, log }) => [
				{ name, program, lines: log?.lines ?? [], origin: log?.origin },
				{ name, program, lines: log?.previous ?? [], origin: log?.previousOrigin },
			]),
		),
	];
	const findState = ({ subject, data }: Finding): Origin | undefined => {
		const { components = [] } =
			machines.find(({ name }) => subject.kind === 'object' && subject.name === name)?.state ?? {};
		return components.find(({ component }) => component === data?.['component'])?.origin;
	};
	const findLastLine = ({ subject }: Finding): Origin | undefined => {
		const log = facts.logs?.find(({ document }) => subject.kind === 'file' && subject.document === document);
		const line = (log?.lastErrors?.at(-1) ?? log?.tail?.at(-1))?.lineNumber;
		return log && line !== undefined ? { file: log.document, line } : undefined;
	};
	const findings = findingsOf(report);
	const causes = report.causes?.map(cause => {
		if (cause.location) {
			return cause;
		}
		const keys = new Set(cause.explains);
		const own = findings.filter(finding => keys.has(findingKey(finding)));
		const names = new Set(
			own.flatMap(({ subject, pods = [] }) => (subject.kind === 'object' ? [subject.name, ...pods] : [])),
		);
		const ranked = logs.toSorted((a, b) => Number(names.has(b.name)) - Number(names.has(a.name)));
		return placedAt(
			cause,
			findReason(cause, own, facts.logs ?? []) ??
				findQuote(cause, ranked) ??
				own.map(each => findState(each) ?? findLastLine(each)).find(Boolean),
		);
	});
	return causes ? { ...report, causes } : report;
}

/** For a report on logs alone: gives each cause the line that it quotes. */
export function withReasonLocations(report: Report, logs: readonly LogDigest[]): Report {
	const files = logs.filter(({ document }) => document !== standardInput);
	const findings = findingsOf(report);
	const causes = report.causes?.map(cause => {
		const own = findings.filter(finding => cause.explains.includes(findingKey(finding)));
		return cause.location ? cause : placedAt(cause, findReason(cause, own, files));
	});
	return causes ? { ...report, causes } : report;
}

function placedAt(cause: FoundCause, origin: Origin | undefined): FoundCause {
	return origin ? { ...cause, location: locateLine(origin) } : cause;
}

/** A long quote lacks its middle. */
const headLength = 120;

function findReason({ evidence }: FoundCause, own: readonly Finding[], logs: readonly LogDigest[]): Origin | undefined {
	const documents = new Set(own.flatMap(({ subject }) => (subject.kind === 'file' ? [subject.document] : [])));
	for (const log of logs.filter(({ document }) => documents.has(document))) {
		for (const { reason, messages } of reasonsOf(log)) {
			const message = messages.findLast(({ text }) => text.includes(reason.line)) ?? messages.at(-1);
			if (message && evidence.some(each => each.includes(quoteLine(reason.line).slice(0, headLength)))) {
				return { file: log.document, line: message.lineNumber };
			}
		}
		// An exit that no rule explains.
		const quoted = log.tail?.findLast(({ text }) => evidence.includes(text));
		if (quoted) {
			return { file: log.document, line: quoted.lineNumber };
		}
	}
	return undefined;
}

/** A shorter message can be a part of any sentence. */
const minQuoteLength = 16;

function findQuote({ because, evidence }: FoundCause, logs: readonly QuotableLog[]): Origin | undefined {
	const said = [because, ...evidence].join('.\n');
	for (const { program, lines, origin } of logs) {
		const quoted = (origin ? (digestOwnLog(lines, program).tail ?? []) : []).findLast(
			({ text }) => text.length >= minQuoteLength && said.includes(wholeMessage(text).replace(/\.$/, '')),
		);
		const line = quoted && origin?.lines[quoted.lineNumber - 1];
		if (origin && line !== undefined) {
			return { file: origin.file, line };
		}
	}
	return undefined;
}
