import type { LogDigest } from '../../model/log-facts.ts';
import type { LogLine } from '../log-line.ts';
import { textField } from './line-values.ts';

const maxCompactions = 500;

/** Collects what an etcd member logs about itself. */
export class MemberFacts {
	#memberId: string | undefined;
	#initialCluster: string | undefined;
	#defragmented: LogDigest['defragmented'];
	readonly #compactions = new Map<number, string>();

	add(line: LogLine): void {
		this.#memberId ??= textField(line, 'local-member-id');
		this.#initialCluster ??= textField(line, 'initial-cluster') || undefined;
		if (line.msg === 'finished defragmenting directory') {
			this.#addDefragmentation(line);
		} else if (line.msg === 'finished scheduled compaction') {
			this.#addCompaction(line);
		}
	}

	#addDefragmentation({ fields }: LogLine): void {
		const { 'current-db-size-bytes': sizeBytes, 'current-db-size-in-use-bytes': inUseBytes } = fields;
		if (typeof sizeBytes === 'number' && typeof inUseBytes === 'number') {
			this.#defragmented = { sizeBytes, inUseBytes };
		}
	}

	#addCompaction({ fields: { hash, 'compact-revision': revision } }: LogLine): void {
		if (typeof revision === 'number' && typeof hash === 'number') {
			this.#compactions.delete(revision);
			this.#compactions.set(revision, String(hash));
			const [oldest] = this.#compactions.size > maxCompactions ? this.#compactions.keys() : [];
			if (oldest !== undefined) {
				this.#compactions.delete(oldest);
			}
		}
	}

	finish(): Pick<LogDigest, 'memberId' | 'initialCluster' | 'defragmented' | 'compactions'> {
		return {
			...(this.#memberId !== undefined && { memberId: this.#memberId }),
			...(this.#initialCluster !== undefined && { initialCluster: this.#initialCluster }),
			...(this.#defragmented && { defragmented: this.#defragmented }),
			compactions: Array.from(this.#compactions, ([revision, hash]) => ({ revision, hash })),
		};
	}
}
