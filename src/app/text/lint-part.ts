import { lint, type LintOptions } from '../../config/lint/lint.ts';
import type { Report } from '../../engine/report.ts';
import type { CopiedPart } from '../../logs/copied-text.ts';
import { parseLogLine } from '../../logs/log-line.ts';
import type { Finding } from '../../model/finding.ts';

/** Lint chooses its parser by the name of a file, and a paste has none. */
const fileNames: readonly (readonly [content: RegExp, name: string])[] = [
	[/^(?:apiVersion|kind): /, 'text.yaml'],
	[/^\[Service\]/, 'text.service'],
	[/^\s*\[plugins[.\]]|^disabled_plugins ?=/, 'containerd/config.toml'],
	[/^ETCD_[A-Z_]+=\S*$/, 'etcd.env'],
	[/^(?:data-dir|listen-client-urls|initial-cluster): /, 'etcd.yaml'],
];

/** Undefined if the part is not configuration. Findings have the lines of the copy. */
export function lintPart({ command, lines }: CopiedPart, name: string, options: LintOptions): Report | undefined {
	const own = command === '' ? lines : lines.slice(1);
	const shown = /^(?:sudo )?cat (\S+\.(?:ya?ml|toml|service|conf|env))$/.exec(command)?.[1];
	const path = shown ?? fileNames.find(([content]) => own.some(({ text }) => content.test(text)))?.[1];
	if (path === undefined || own.some(({ text }) => parseLogLine(text) !== undefined)) {
		return undefined;
	}
	const { report } = lint([{ path, text: `${own.map(({ text }) => text).join('\n')}\n` }], options);
	// A fix is for the text without its quoting.
	const placed = ({ fix: _fix, ...finding }: Finding): Finding => {
		const { location } = finding;
		const numberOf = (line: number): number => (own[line - 1] ?? own.at(-1))?.number ?? 1;
		return location
			? {
					...finding,
					location: { ...location, file: name, line: numberOf(location.line), endLine: numberOf(location.endLine) },
				}
			: finding;
	};
	const verdicts = report.verdicts.map(({ check, verdict }) => ({
		check,
		verdict: verdict.kind === 'failed' ? { ...verdict, findings: verdict.findings.map(placed) } : verdict,
	}));
	const isRead = verdicts.some(({ verdict }) => verdict.kind === 'passed' || verdict.kind === 'failed');
	return isRead ? { ...report, verdicts } : undefined;
}
