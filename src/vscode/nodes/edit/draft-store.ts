import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { readTextIfExists } from '../../../base/node/read-file.ts';
import { ignoreMissing, writeOwnFile, writing } from '../../../base/node/write-file.ts';
import { moment, text, type Infer } from '../../../base/schema.ts';
import {
	allReadable,
	demandReadable,
	parseStored,
	withVersion,
	type OnUnreadable,
	type StoredFormat,
} from '../../../base/stored-format.ts';
import { hasNewSecret, hideSecrets } from '../../../host/mask/placeholders.ts';
import { targets } from '../../../model/shapes/config-shape.ts';

/** The file of a node while it is edited. All its texts have placeholders for the secrets of the file. */
export type NodeDraft = Infer<typeof schema>;
const schema = v.object({
	id: v.pipe(text, v.regex(/^[\da-f]{8}$/)),
	/** The key of the cluster. */
	cluster: text,
	host: text,
	path: text,
	versions: targets,
	/** As the editor has last saved it. */
	text,
	modifiedAt: moment,
	/** The file that the user's changes start from. */
	base: text,
	/** The file as it was last read. */
	onNode: text,
	readAt: moment,
});

export const nodeDraftFormat: StoredFormat<NodeDraft> = { version: 1, schema };

/** Keeps drafts for the next window, each in a private file. */
export class DraftStore {
	readonly #folder: string;

	constructor(storage: string) {
		this.#folder = join(storage, 'node-files');
	}

	async readAll(onUnreadable: OnUnreadable): Promise<NodeDraft[]> {
		const names = (await readdir(this.#folder).catch(ignoreMissing)) ?? [];
		const reads = names
			.filter(name => /^[\da-f]{8}\.json$/.test(name))
			.map(async name => {
				const path = join(this.#folder, name);
				const stored = await readTextIfExists(path);
				return stored === undefined ? undefined : demandReadable(parseStored(nodeDraftFormat, stored), path);
			});
		return allReadable(reads, onUnreadable);
	}

	async write(draft: NodeDraft): Promise<void> {
		const stored = withVersion(nodeDraftFormat, { ...draft, text: withoutTypedSecrets(draft) });
		await writeOwnFile(this.#pathOf(draft), JSON.stringify(stored));
	}

	remove(draft: NodeDraft): Promise<void> {
		const path = this.#pathOf(draft);
		return writing(path, () => rm(path, { force: true }));
	}

	#pathOf({ id }: NodeDraft): string {
		return join(this.#folder, `${id}.json`);
	}
}

export function withoutTypedSecrets(draft: NodeDraft): string {
	const hidden = hideSecrets(draft, draft.text, '').split('\n');
	const unchanged = new Set(draft.base.split('\n'));
	const lines = draft.text.split('\n').map((line, index) => {
		const other = hidden[index] ?? '';
		return hasNewSecret(other) && !unchanged.has(line) ? other : line;
	});
	return lines.join('\n');
}
