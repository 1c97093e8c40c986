import { basename } from 'node:path';
import { t } from '../../base/localize.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';
import { secretsOf } from '../../config/lint/secrets.ts';
import { parseFile, type SourceFile } from '../../config/parse/index.ts';

/** The change that was not written to a manifest that a kubelet watches, and the steps to make it. `option` made the change. */
export function describeWithheldChange(source: SourceFile, after: string, option: readonly string[]): string[] {
	const { path, text } = source;
	const secrets = parseFile(source).configs.flatMap(secretsOf);
	const name = basename(path);
	const inHome = (file: string): string => `~/${shellCommand([file])}`;
	return [
		t('{0} was not changed: a running kubelet watches it, and would restart its pod at once. The change:', path),
		...listChangedLines(text, after).map(({ mark, line }) => `  ${mark}: ${withoutSecretsIn(line, secrets)}`),
		t('To apply it, on one node at a time:'),
		`  1. ${t('Check the quorum. Continue only if all etcd members are healthy: a restart takes one of them away.')}`,
		'       quorum diagnose --local',
		`  2. ${t('Keep the old file outside the manifest folder, and change a copy.')}`,
		`       ${shellCommand(['cp', path])} ${inHome(`${name}.old`)} && ${shellCommand(['cp', path])} ${inHome(`new-${name}`)}`,
		`       ${shellCommand(['quorum', 'lint', ...option])} ${inHome(`new-${name}`)}`,
		`  3. ${t('Put the copy in place. The pod restarts; with one etcd member, the cluster is down meanwhile.')}`,
		`       cp ${inHome(`new-${name}`)} ${shellCommand([path])}`,
		`  4. ${t('Repeat step 1 until the pod is healthy again. If it does not start, put the old file back.')}`,
	];
}

interface ChangedLine {
	/** `-` or `+`, and the number of the line in its own text. */
	readonly mark: string;
	readonly line: string;
}

function listChangedLines(before: string, after: string): ChangedLine[] {
	const [old, now] = [before.split(/\r?\n/), after.split(/\r?\n/)];
	const lines: ChangedLine[] = [];
	let [from, to] = [0, 0];
	while (from < old.length || to < now.length) {
		if (old[from] === now[to]) {
			from++;
			to++;
			continue;
		}
		const [returnsIn, isKeptIn] = [now.indexOf(old[from] ?? '\n', to) - to, old.indexOf(now[to] ?? '\n', from) - from];
		const isRemoved = from < old.length && (returnsIn < 0 || (isKeptIn > 0 && isKeptIn < returnsIn));
		lines.push(
			isRemoved ? { mark: `- ${from + 1}`, line: old[from++] ?? '' } : { mark: `+ ${to + 1}`, line: now[to++] ?? '' },
		);
	}
	return lines;
}
