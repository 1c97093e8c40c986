import { withoutTerminalCodes } from '../base/shell/terminal-codes.ts';
import { orderOf, withoutPrefix, type Unprefixed } from './line-prefix.ts';
import { stateIn } from './program-runs.ts';
import { programInName } from './programs.ts';
import { isCutLine } from './records/cut-mark.ts';

/** One line logged by etcd or a Kubernetes component, in any supported format. */
export interface LogLine {
	readonly level: LogLevel;
	/** Milliseconds since 1970; undefined if the line has no timestamp. */
	readonly time?: number;
	readonly msg: string;
	/** Name of the process in the journal. */
	readonly program?: string;
	/** From the journal, which can mix hosts and programs, and be in reverse order. `order` is a time in milliseconds, maybe without its year. */
	readonly origin?: { readonly name: string; readonly order: number };
	readonly fields: Readonly<Record<string, unknown>>;
	/** The `key=value` pairs after the message, as written. */
	readonly pairs?: string;
	/** An error after which the component tries again; its level is `warn`. */
	readonly isRetried?: true;
}

export type LogLevel = 'debug' | 'info' | 'warn' | 'error' | 'panic' | 'fatal';

const levels: Readonly<Record<string, LogLevel>> = {
	...{ debug: 'debug', info: 'info', warn: 'warn', error: 'error', dpanic: 'panic', panic: 'panic', fatal: 'fatal' },
	// Levels of capnslog, the default logger of etcd 3.4.
	...{ DEBUG: 'debug', INFO: 'info', WARN: 'warn', ERROR: 'error', PANIC: 'panic', FATAL: 'fatal' },
	...{ D: 'debug', I: 'info', N: 'info', W: 'warn', E: 'error', C: 'fatal' },
};

/** Longer lines contain a whole request; only their beginning is parsed. */
const longestJson = 256 * 1024;

/** What systemd and the kernel log when they end a program or cannot start it. */
const ended =
	/^(?=.*\b(etcd|kubelet|kube-[a-z-]+|k3s|rke2)\b).*(?:killed by the OOM killer|Out of memory: Killed process|status=203\/EXEC|at step [A-Z_]{4,30} spawning|at step EXEC|locate executable)/i;
const oldForm = /(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)?) ([DINWEC]) \| (?:[\w./-]+: )?(.*)$/s;
/** etcd 2. */
const goForm = /^(\d{4}\/\d\d\/\d\d \d\d:\d\d:\d\d) (?:etcd\w*|raft\w*|wal): (.*)$/s;
/** Raft's own older format. */
const raftForm = /^raft(\d{4})\/(\d\d)\/(\d\d) (\d\d:\d\d:\d\d) ([A-Z]+): (.*)$/s;
/** klog: API server, kubelet, and other Kubernetes components. Has no year. */
const klogForm = /(?:^[[(`*_'"]{0,3}|\s)([IWEF])\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ [\w.?-]+:\d+\] (.*)$/s;
/** K3s or RKE2, if a log does not say which. */
export const rancher = 'K3s/RKE2';
const logrusForm =
	/^(?:[\w./-]+ ){0,3}(?:time="?([^"\s]+|[\d-]{10} [^"\s]+)"? |(?=level=\w+ msg="))level=(\w+) msg=("(?:[^"\\]|\\.)*(?:"|\\?$)|\S+)(.*)$/s;
const logrusTerminalForm = /^([A-Z]{4})\[[\dTZ:.+-]+\] (.*)$/s;
const shortLevels: Readonly<Record<string, string>> = {
	INFO: 'info',
	WARN: 'warning',
	ERRO: 'error',
	FATA: 'fatal',
	PANI: 'panic',
};
const tabbed = /(?:^|\s)(\S+)\t([A-Za-z]+)\t(.*)$/s;

/**
 * Undefined if the format is unknown. `isOfComponent`: other lines of this log are from etcd or Kubernetes, so an error
 * without a format is, too.
 */
export function parseLogLine(text: string, isOfComponent = false): LogLine | undefined {
	return parseUnprefixed(withoutPrefix(withoutTerminalCodes(text).trimStart()), isOfComponent);
}

/** `inherited` is the program of a line that names none. */
export function parseUnprefixed(own: Unprefixed, isOfComponent: boolean, inherited?: string): LogLine | undefined {
	const { message, unit } = own;
	if (isOfSystem(own)) {
		const program = ended.exec(message.slice(0, 1000))?.[1];
		return program === undefined ? undefined : placed(lineOf('fatal', undefined, message, {}), own, program);
	}
	const program = programOf(own, inherited);
	const line =
		parseUnwrapped(message, isOfComponent) ??
		((isOfComponent && unit === undefined) || program !== undefined ? ofExit(message) : undefined);
	// etcd 3.4 writes only the message to the journal.
	const isBare = !line && unit !== undefined && program === 'etcd';
	const found = isBare ? lineOf(hidesError(message) ? 'error' : 'info', undefined, message, {}) : line;
	return found && placed(found, own, program);
}

/** No rule can know an error whose end is missing. */
function hidesError(message: string): boolean {
	return isCutLine(message) && isErrorText(message);
}

/** A line of unknown format, whose words give its level. */
export function plainLine(own: Unprefixed, program: string | undefined, mayBeError: boolean): LogLine {
	const msg = own.message.trim();
	const isWarning = /^\[?warn(?:ing)?\b/i.test(msg) && !/^Warning {2}/.test(msg);
	const level = isWarning ? 'warn' : mayBeError && isErrorText(msg) ? 'error' : 'info';
	return placed(lineOf(level, undefined, msg, {}), own, program);
}

const errorWords =
	/(?<![\w./-])(?:errors?|fatal|panic|fail(?:s|ed|ure)?|unable to|cannot|can't|could(?: not|n't)|refused|denied|forbidden|unauthorized|unhealthy|invalid|timed out|deadline exceeded|no such|not found|no space left|not permitted|read-only file system|x509)(?![\w/=-]|\.\w)|^Warning {2}/i;
const emptyError = /"errors?": ?(?:null|false|""|\[\])/g;
/** Advice that follows an error, and the state of a unit. */
const aboutErrors =
	/^(?:To see the stack trace|This error is likely|Unfortunately, an error|- |\* |Once you have found|\[preflight\] If you know|(?:Active|Process|Main PID): )/;

export function isErrorText(text: string): boolean {
	return errorWords.test(text.slice(0, 4096).replace(emptyError, '')) && !aboutErrors.test(text);
}

export function isOfSystem({ unit }: Unprefixed): boolean {
	return unit === 'systemd' || unit === 'kernel';
}

export function programOf({ unit, source }: Unprefixed, inherited: string | undefined): string | undefined {
	return unit === undefined ? ((source && programInName(source)) ?? inherited) : programInName(unit);
}

/** Adds what the prefix says to a new line. */
function placed(line: LogLine, { host = '', unit, stamp }: Unprefixed, program: string | undefined): LogLine {
	const own: { -readonly [Key in keyof LogLine]: LogLine[Key] } = line;
	const time = stamp?.[10] === 'T' ? timeOf(stamp) : undefined;
	if (time !== undefined) {
		own.time ??= time;
	}
	if (program !== undefined) {
		own.program = program;
	}
	if (unit !== undefined) {
		own.origin = { name: `${host} ${program ?? unit}`, order: time ?? orderOf(stamp ?? '') };
	}
	return own;
}

/** The error with which a program of Kubernetes exits before it logs in its own format. */
function ofExit(line: string): LogLine | undefined {
	const [, msg] =
		/^\s*(?:[Ee]rror: |\[[\w/-]+\] FATAL: |(?=error |failed to start daemon: |Error starting daemon: |unable to configure the Docker daemon |\[ERROR |Error from server|Unable to connect to the server|The connection to the server))(.*)$/s.exec(
			line,
		) ?? [];
	return msg === undefined ? undefined : lineOf('fatal', undefined, msg, {});
}

function parseUnwrapped(line: string, isOfComponent: boolean): LogLine | undefined {
	if (/^[IWEF]\d{4} /.test(line)) {
		return ofKlog(line);
	}
	const brace = line.indexOf('{"');
	if (brace >= 0 && (brace === 0 || !line.includes('\t'))) {
		return ofJson(line.slice(brace), isOfComponent) ?? ofOldForm(line) ?? ofKlog(line) ?? ofCut(line);
	}
	return ofTabs(line) ?? ofOldForm(line) ?? ofKlog(line) ?? ofLogrus(line) ?? ofGo(line);
}

function ofJson(text: string, isOfComponent: boolean): LogLine | undefined {
	const fields = text.length <= longestJson ? objectIn(text) : undefined;
	if (!fields) {
		return undefined;
	}
	const wrapped = fields['log'] ?? fields['MESSAGE'];
	if (typeof wrapped === 'string' && fields['msg'] === undefined) {
		return wrapped.length < text.length ? parseLogLine(wrapped.trimEnd(), isOfComponent) : undefined;
	}
	const { level, ts, msg, ...rest } = fields;
	if (level === undefined && typeof ts === 'number' && typeof msg === 'string' && typeof rest['caller'] === 'string') {
		// `--logging-format=json` of Kubernetes: times are in milliseconds, and only errors have no verbosity.
		const error = typeof rest['err'] === 'string' ? ` err=${JSON.stringify(rest['err'])}` : '';
		const line = ofKlogMessage('v' in rest ? 'I' : 'E', `${JSON.stringify(msg.trimEnd())}${error}`);
		return line && { ...line, ...withTime(timeOf(ts / 1000)) };
	}
	const known = typeof level === 'string' ? levels[level] : undefined;
	return known !== undefined && typeof msg === 'string' ? lineOf(known, timeOf(ts), msg, rest) : undefined;
}

/** `time level [logger] caller message {fields}`, separated by tabs. */
function ofTabs(line: string): LogLine | undefined {
	const [, ts = '', level = '', rest = ''] = tabbed.exec(line) ?? [];
	const known = levels[level.toLowerCase()];
	if (known === undefined) {
		return undefined;
	}
	const parts = rest.split('\t');
	const caller = parts.findIndex(part => /\.go:\d+$/.test(part));
	const [msg = '', ...more] = parts.slice(caller + 1);
	return lineOf(known, timeOf(ts), msg, objectIn(more.join('\t')) ?? {});
}

function ofOldForm(line: string): LogLine | undefined {
	const [, year = '', month = '', day = '', time = '', word = '', message = ''] = raftForm.exec(line) ?? [];
	const raftLevel = levels[word];
	if (raftLevel !== undefined) {
		return lineOf(raftLevel, timeOf(`${year}-${month}-${day}T${time}Z`), message, {});
	}
	const [, ofGoTime = '', text] = goForm.exec(line) ?? [];
	if (text !== undefined) {
		return lineOf('info', timeOf(`${ofGoTime.replaceAll('/', '-').replace(' ', 'T')}Z`), text, {});
	}
	const [, ts = '', letter = '', msg = ''] = oldForm.exec(line) ?? [];
	const known = levels[letter];
	// The format has no time zone; assumes UTC.
	return known === undefined ? undefined : lineOf(known, timeOf(`${ts.replace(' ', 'T')}Z`), msg, {});
}

function ofKlog(line: string): LogLine | undefined {
	const [, letter = '', msg = ''] = klogForm.exec(line) ?? [];
	return letter === '' ? undefined : ofKlogMessage(letter, msg);
}

function ofKlogMessage(letter: string, msg: string): LogLine | undefined {
	const [, quoted, pairs = ''] = /^("[^"\\]*(?:\\.[^"\\]*)*")(.*)$/s.exec(msg) ?? [];
	const error = errorIn(pairs);
	const fields = error === undefined ? {} : { error };
	// Components log this error when they exit.
	const isEnd =
		/^"(?:command failed|Failed to (?:run kubelet|parse kubelet flag|start ContainerManager|start cAdvisor|initialize internal modules)|leaderelection lost)"/.test(
			msg,
		);
	const isPanic = /^"?Observed a panic/.test(msg);
	// Kubernetes logs each failed attempt before a retry, so only errors about etcd count.
	const isRetried = letter === 'E' && !isEnd && !isPanic && !/etcd/.test(msg);
	const level = letter === 'F' || isEnd ? 'fatal' : isPanic ? 'panic' : isRetried ? 'warn' : levels[letter];
	const text = quoted === undefined ? msg : textIn(quoted);
	return level && (isRetried ? { level, msg: text, fields, pairs, isRetried } : { level, msg: text, fields, pairs });
}

/** `err="…"` or `error="…"` in the key-value pairs after a message. */
function errorIn(pairs: string): string | undefined {
	const [, written] = /\b(?:err|error|panic)=("[^"\\]*(?:\\.[^"\\]*)*(?:"|\\?$)|\S+)/.exec(pairs) ?? [];
	return written === undefined ? undefined : textIn(written);
}

function ofLogrus(line: string): LogLine | undefined {
	const [, short = '', text = ''] = logrusTerminalForm.exec(line) ?? [];
	const [, time, level = shortLevels[short] ?? '', msg = JSON.stringify(text.trimEnd()), pairs = ''] =
		logrusForm.exec(line) ?? [];
	const shutdown = ofShutdown(textIn(msg), timeOf(time));
	if (shutdown) {
		return shutdown;
	}
	// K3s, RKE2 and containerd retry after most errors, so only those about a datastore count.
	const isRetried = level === 'error' && !/etcd|datastore|snapshot(?!ter)/i.test(`${msg}${pairs}`);
	const known = level === 'warning' || isRetried ? 'warn' : levels[level];
	const error = errorIn(pairs);
	const fields = error === undefined ? {} : { error };
	return known && { ...lineOf(known, timeOf(time), textIn(msg), fields), pairs, ...(isRetried && { isRetried }) };
}

/** K3s and RKE2 stop with `Shutdown request received: REASON`, also after a reset that succeeded. */
function ofShutdown(msg: string, time: number | undefined): LogLine | undefined {
	const [, written] = /^Shutdown request received: (.+)$/s.exec(msg) ?? [];
	if (written === undefined) {
		return undefined;
	}
	// Go joins errors with line breaks.
	const reason = textIn(written).trim().replaceAll('\n', ': ');
	// The same follows a signal.
	if (reason.endsWith('context canceled')) {
		return lineOf('info', time, msg, {});
	}
	return lineOf(stateIn(reason) === 'success' ? 'info' : 'fatal', time, reason, {});
}

/** Output of the Go runtime when a process crashes, and errors in the command line. */
function ofGo(line: string): LogLine | undefined {
	const [, kind = '', msg = ''] = /^(panic|fatal error|[Ee]rror): (.*)$/s.exec(line) ?? [];
	const isArguments = /\bflags?\b/.test(msg);
	if (kind === '' || (/rror$/.test(kind) && kind !== 'fatal error' && !isArguments)) {
		return undefined;
	}
	// The word for a bad access to memory says nothing alone.
	return lineOf(kind === 'panic' ? 'panic' : 'fatal', undefined, msg === 'fault' ? line : msg, {});
}

/** Takes level, message and error from the beginning of a line that is truncated or too long. */
function ofCut(line: string): LogLine | undefined {
	const head = line.slice(0, 4096);
	const level = /"level":"(\w+)"/.exec(head)?.[1] ?? '';
	const msg = /"msg":("(?:[^"\\]|\\.)*")/.exec(head)?.[1];
	const known = levels[level];
	if (known === undefined || msg === undefined) {
		return undefined;
	}
	const time = /"ts":"([^"]*)"/.exec(head)?.[1];
	const error = /"error":("(?:[^"\\]|\\.)*")/.exec(head)?.[1];
	return lineOf(known, timeOf(time), textIn(msg), error === undefined ? {} : { error: textIn(error) });
}

function lineOf(written: LogLevel, time: number | undefined, msg: string, fields: LogLine['fields']): LogLine {
	// etcd exits after this warning.
	const level = msg === 'failed to verify flags' ? 'fatal' : written;
	return time === undefined ? { level, msg, fields } : { level, time, msg, fields };
}

function withTime(time: number | undefined): Pick<LogLine, 'time'> {
	return time === undefined ? {} : { time };
}

/** RFC 3339, or seconds since 1970, which is zap's default. */
function timeOf(ts: unknown): number | undefined {
	const time = typeof ts === 'number' ? ts * 1000 : typeof ts === 'string' ? Date.parse(zoned(ts)) : Number.NaN;
	return Math.abs(time) <= 8.64e15 ? time : undefined;
}

/** Adds the colon that zap omits in the time zone. */
function zoned(ts: string): string {
	return ts.replace(/([+-]\d\d)(\d\d)$/, '$1:$2');
}

function objectIn(text: string): Readonly<Record<string, unknown>> | undefined {
	try {
		const value: unknown = text.startsWith('{') ? JSON.parse(text) : undefined;
		return typeof value === 'object' && value !== null ? { ...value } : undefined;
	} catch (error) {
		if (error instanceof SyntaxError || error instanceof RangeError) {
			return undefined;
		}
		throw error;
	}
}

/** The content of a quoted string, also of one that is cut at the edge of the screen. */
function textIn(quoted: string): string {
	if (!quoted.startsWith('"')) {
		return quoted;
	}
	const content = quoted.slice(1, quoted.endsWith('"') ? -1 : undefined);
	const value = /\\[^"]/.test(content) ? objectIn(`{"text":"${content}"}`)?.['text'] : undefined;
	return typeof value === 'string' ? value : content.replaceAll('\\"', '"');
}
