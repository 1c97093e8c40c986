import { ExpectedError } from '../../errors.ts';
import { t } from '../../localize.ts';

/** An entry of a tar or zip archive, other than a folder or a device. */
export type Member = {
	/** As stored, so it can lead out of a folder. */
	readonly name: string;
} & (
	| {
			readonly size: number;
			/** Milliseconds since 1970. */
			readonly modifiedAt: number;
			readonly content: AsyncIterable<Uint8Array>;
	  }
	| { readonly link: string }
	| {
			/** Why it cannot be read, with the command that unpacks `archive`. */
			refusal(archive: string): string;
	  }
);

/** A file that cannot be unpacked. `path` can lead into an archive. */
export class PackedError extends ExpectedError {
	readonly path: string;
	constructor(path: string, reason: string) {
		super(t('Cannot read file {0}: {1}', path, reason));
		this.path = path;
	}
}

/** `detail` is the error of the decompressor. */
export function incomplete(path: string, format: string, detail?: string): PackedError {
	const reason = t('the archive is incomplete, damaged or not in {0} format. Copy or create it again.', format);
	return new PackedError(path, detail === undefined ? reason : `${reason} (${detail})`);
}
