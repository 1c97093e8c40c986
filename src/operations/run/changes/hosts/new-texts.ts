import { createHash } from 'node:crypto';
import { ExpectedError } from '../../../../base/errors.ts';
import { t } from '../../../../base/localize.ts';
import { hasNewSecret, hideSecrets, restoreSecrets, type NodeFile } from '../../../../host/mask/placeholders.ts';
import type { HostShell } from '../../../../host/node/shell.ts';
import type { NewText, NodeWork } from '../../../changes/hosts/node-action.ts';
import type { RealEdit } from '../../../changes/hosts/services.ts';
import { readRealFile } from '../node-file.ts';

/** Texts that the file on the host cannot complete, because the user has typed a secret. By their hash, and only in memory. */
const unstored = new Map<string, string>();

/** The same as `digest` in the scripts. */
export function digestOf(salt: string, text: string): string {
	return createHash('sha256').update(salt).update(text).digest('hex');
}

/** The new text as a plan may store it. */
export function toNewText(host: string, salt: string, { path, target, before, after }: RealEdit): NewText {
	const text = hideSecrets({ host, path }, after, before);
	if (hasNewSecret(text) || restoreSecrets({ host, path }, text, before) !== after) {
		unstored.set(digestOf(salt, after), after);
	}
	return { path, target, text };
}

/** The real text, with the secrets of the file on the host. Throws `ExpectedError` if that has changed. */
export async function completeText(shell: HostShell, work: NodeWork, { path, target, text }: NewText): Promise<string> {
	const { name: host, salt, files } = work;
	const { before, after = '' } = files.find(file => file.path === target) ?? {};
	// For a new file, the script on the host checks that it is still missing.
	const present = before === 'missing' ? undefined : await readRealFile(shell, host, path);
	if (present && (present.target !== target || digestOf(salt, present.text) !== before)) {
		throw changedMeanwhile(path, host);
	}
	return toRealText({ host, path }, text, present?.text ?? '', { salt, after });
}

/** Fills the placeholders of `text` from the text that it replaces. `after` is the hash that the result must have. */
export function toRealText(
	file: NodeFile,
	text: string,
	present: string,
	{ salt, after }: { readonly salt: string; readonly after: string },
): string {
	const real = unstored.get(after) ?? (hasNewSecret(text) ? '' : restoreSecrets(file, text, present));
	if (digestOf(salt, real) !== after) {
		throw new ExpectedError(
			t(
				'The new text of {0} has a secret that Quorum does not store, so this plan cannot continue. Save the file or roll it out again.',
				file.path,
			),
		);
	}
	return real;
}

export function changedMeanwhile(path: string, host: string): ExpectedError {
	return new ExpectedError(
		t(
			'{0} on {1} has changed since Quorum read it, and was not overwritten. Start again from the present file.',
			path,
			host,
		),
	);
}
