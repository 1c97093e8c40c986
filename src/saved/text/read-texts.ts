import type { CopiedLine } from '../../logs/copied-text.ts';
import { withoutPrefix } from '../../logs/line-prefix.ts';
import { joinWrapped } from '../../logs/records/wrapped-lines.ts';
import { findPlace } from '../layouts/place-files.ts';
import type { LogOwner, Origin, Saved, SavedLog, SavedText } from '../saved.ts';
import { parseArguments, type Command } from './command.ts';
import { unitStatusStart } from './find-blocks.ts';
import { findLogInOutput } from './log-in-output.ts';
import { listedIn } from './runtime-logs.ts';
import type { Part } from './split-parts.ts';

/** Lines of the text at `origin`. Those that are missing between them are blank, so that each keeps its number. */
export function textOfLines(lines: readonly CopiedLine[], origin: Origin): SavedText {
	const first = lines[0]?.number ?? 1;
	return {
		origin: { file: origin.file, line: origin.line + first - 1 },
		async *lines(signal) {
			let batch: string[] = [];
			let next = first;
			for (const { text, number } of lines) {
				for (; next <= number; next++) {
					batch.push(next === number ? text : '');
				}
				if (batch.length >= batchLines) {
					signal.throwIfAborted();
					yield batch;
					batch = [];
				}
			}
			yield batch;
		},
	};
}

const batchLines = 2000;

/** A text that is in memory. */
export function wholeText(lines: readonly string[], origin: Origin): SavedText {
	return {
		origin,
		async *lines() {
			yield lines;
		},
	};
}

/** Programs whose output is about a machine. */
const ofMachine = /^(?:systemctl|service|df|free|date|timedatectl|dmesg|uname|uptime|swapon)$/;
/** Subcommands with such output. */
const ofState = /^(?:crictl ps|kubeadm check-expiration|talosctl (?:service|mounts|dmesg))$/;
const ofEtcd = /^etcd(?:ctl|utl)$/;
const metric = /^# (?:HELP|TYPE) \w+ /;

/** Undefined unless the command or the heading of a part shows that it is a log, a file, or about a machine or etcd. */
export function readTexts(part: Part, origin: Origin, host?: string): Partial<Saved> | undefined {
	const { command, lines } = part;
	const node = command?.host ?? host;
	const text = textOfLines(lines, origin);
	const owner = part.owner ?? (command && findOwner(command, node));
	if (owner) {
		return { logs: [{ ...text, owner }] };
	}
	const words = command?.words ?? [];
	const [program = '', path = ''] = words;
	const etcdctl = findEtcdctl(command);
	if (etcdctl >= 0 && isOnlyError(lines)) {
		return undefined;
	}
	// Without its head, the status of a unit is only the end of its journal.
	if (
		program === 'systemctl' &&
		path === 'status' &&
		lines.some(line => /\.go:\d/.test(line.text)) &&
		!lines.some(line => line.text.includes('Active: '))
	) {
		return { logs: [{ ...textOfLines([...(part.head ? [part.head] : []), ...lines], origin), owner: {} }] };
	}
	const isMetrics =
		words.some(word => word.endsWith('/metrics')) || lines.slice(0, 5).some(line => metric.test(line.text));
	const isState = words.some(word => ofState.test(`${program} ${word}`)) || listedIn(part).length > 0;
	if (ofMachine.test(program) || ofEtcd.test(program) || etcdctl >= 0 || isMetrics || isState) {
		const typed = command && words.slice(Math.max(0, etcdctl)).join(' ');
		const own = program === 'systemctl' ? withWholeJournalLines(lines) : lines;
		return { outputs: [{ ...textOfLines(own, origin), node, command: typed }], logs: logsInOutput(own, origin, typed) };
	}
	const isConfiguration = /^\/(?:etc|var\/lib|usr\/lib|lib)\/|\.(?:ya?ml|toml|service|conf|env)$/.test(path);
	const hasObjects = lines.some(line => /^ {2,6}uid: /.test(line.text));
	const isFile =
		program === 'cat' && words.length === 2 && command?.output === 'whole' && isConfiguration && !hasObjects;
	return isFile ? { files: [{ ...text, node, path }] } : undefined;
}

/** The status of a unit ends with its journal, whose lines a terminal can have wrapped. */
function withWholeJournalLines(lines: readonly CopiedLine[]): readonly CopiedLine[] {
	const start = lines.findIndex(({ text }) => withoutPrefix(text).unit !== undefined);
	return start < 0 ? lines : [...lines.slice(0, start), ...joinWrapped(lines.slice(start))];
}

/** At most one. */
export function logsInOutput(lines: readonly CopiedLine[], origin: Origin, command: string | undefined): SavedLog[] {
	const own = findLogInOutput(lines, command);
	return own.length > 0 ? [{ ...textOfLines(own, origin), owner: {} }] : [];
}

/** The index of its word, also after `kubectl exec`; -1 for another command. */
export function findEtcdctl(command: Command | undefined): number {
	return command?.words.findIndex(word => /(?:^|\/|\s)etcd(?:ctl|utl)(?:\s|$)/.test(word)) ?? -1;
}

/** Whether etcdctl has printed no answer. The rules of logs read its errors. */
export function isOnlyError(lines: readonly CopiedLine[]): boolean {
	const own = lines.filter(({ text }) => !/^\s*$|^\{"level":|^command terminated|^Defaulted container /.test(text));
	return own.length > 0 && own.every(({ text }) => text.startsWith('Error: '));
}

function findOwner({ words }: Command, node: string | undefined): LogOwner | undefined {
	const place = node === undefined ? {} : { node };
	if (words[0] === 'journalctl') {
		const { flags } = parseArguments(words.slice(1), /^(?:unit|identifier)$/, { u: 'unit', t: 'identifier' });
		const unit = (flags.get('unit') ?? flags.get('identifier'))?.replace(/\.service$/, '');
		const isSingle = words.filter(word => /^-[a-z]*u$|^--unit/.test(word)).length <= 1;
		return { ...place, ...(unit && isSingle && { unit }) };
	}
	const { namespace, pod, container } = findPlace(
		/^(?:cat|tail|less)$/.test(words[0] ?? '') ? (words.at(-1) ?? '') : '',
	);
	return namespace && pod ? { ...place, namespace, pod, ...(container && { container }) } : undefined;
}

/** Splits off each output of `systemctl status` that has no prompt. It ends where something else was read. */
export function takeUnitStatuses(lines: readonly CopiedLine[]): { statuses: CopiedLine[][]; rest: CopiedLine[] } {
	const statuses: CopiedLine[][] = [];
	const rest: CopiedLine[] = [];
	let open: CopiedLine[] | undefined;
	for (const line of lines) {
		if (unitStatusStart.test(line.text)) {
			open = [];
			statuses.push(open);
		} else if (open?.at(-1)?.number !== line.number - 1) {
			open = undefined;
		}
		(open ?? rest).push(line);
	}
	return { statuses, rest };
}
