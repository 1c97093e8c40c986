import { parseLogLine } from './log-line.ts';

/** The beginning of a text decides. One line of etcd can have several KiB. */
const maxLength = 64 * 1024;
const maxLines = 50;

/** A key of YAML, TOML, a unit or an environment file, or a section. Its value can quote a line of a log. */
const setting = /^(?:["']?[A-Za-z][\w./-]*["']?(?::(?:\s|$)|[ \t]+=)|(?:export )?[A-Z]\w*=|\[[^\]]*\]\s*$)/;
/** The first object of a JSON text, up to its first closing brace. */
const firstObject = /^\s*(?:\[\s*)?\{[^}]*/;

/** Whether a text as a whole is a log, unlike a configuration that has lines of one in a comment, in a value or by mistake. */
export function isLog(text: string): boolean {
	const head = text.slice(0, maxLength);
	// jq prints a record on many lines.
	const object = firstObject.exec(head)?.[0] ?? '';
	if (/[{,]\s*"msg"\s*:/.test(object) && /[{,]\s*"(?:level|ts)"\s*:/.test(object)) {
		return true;
	}
	const lines = head.split('\n', maxLines).filter(line => /^\s*[^\s#]/.test(line));
	const margin = Math.min(...lines.map(line => line.search(/\S/)));
	const outer = lines.filter(line => line.search(/\S/) === margin).map(line => line.trim());
	const others = outer.filter(line => !setting.test(line));
	const records = others.filter(line => parseLogLine(line) !== undefined).length;
	return records > 0 && records >= outer.length - others.length;
}
