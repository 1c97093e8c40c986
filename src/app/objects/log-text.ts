import { lineCleaner } from '../../base/secrets.ts';
import { withoutTerminalCodes } from '../../base/shell/terminal-codes.ts';
import { withoutMiddle } from '../../base/whole-message.ts';
import { withoutPrefix } from '../../logs/line-prefix.ts';

/** VS Code shows no more of a line (`editor.stopRenderingLineAfter`). */
const maxLength = 10_000;

/** A record of zap, the logger of etcd, which writes these fields first and in this order. */
const record =
	/^\{"level":"(\w+)","ts":(?:"([^"\\]*)"|(\d{1,12}(?:\.\d+)?)),((?:"(?:logger|caller)":"[^"\\]*",)*)"msg":("(?:[^"\\\p{Cc}]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*"),?(.*)\}$/su;

/** Returns a function that makes each line of one log fit to be shown: readable, without secrets and control characters. */
export function createLineFormatter(): (line: string) => string {
	const clean = lineCleaner();
	return line => {
		const text = withoutTerminalCodes(line);
		return withoutMiddle(clean(formatRecord(text) ?? withOneTime(text)), maxLength).replace(
			/(?!\t)[\p{Cc}\u2028\u2029]/gu,
			' ',
		);
	};
}

/**
 * Time, level, message and the other fields, separated by tabs. This is etcd's own console format, so the result can be
 * explained like any log. The fields stay as written, because their numbers can have 64 bits.
 */
function formatRecord(line: string): string | undefined {
	const [, level, stamp, seconds, origin = '', quoted, rest] = record.exec(withoutPrefix(line).message) ?? [];
	if (quoted === undefined) {
		return undefined;
	}
	const time = stamp?.replace(/(\.\d{3})\d+/, '$1') ?? new Date(Number(seconds) * 1000).toISOString();
	const message = withoutTerminalCodes(String(JSON.parse(quoted)).replace(/[\t\r\n]+/g, ' '));
	const fields = [rest, origin.slice(0, -1)].filter(part => part !== '').join(',');
	return [time, level, message, ...(fields === '' ? [] : [`{${fields}}`])].join('\t');
}

/** Drops the time that a container runtime has put before a line with a time of its own. */
function withOneTime(line: string): string {
	return line.replace(
		/^\d{4}-\d\d-\d\dT\S{8,30} (?:std(?:out|err) [FP] )?(?=[IWEF]\d{4} \d\d:|\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:)/,
		'',
	);
}
