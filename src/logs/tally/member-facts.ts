import { isLoopback } from '../../base/hosts.ts';
import type { LogDigest } from '../../model/log-facts.ts';
import type { LogLine } from '../log-line.ts';
import { findMissedPeers, isAboutLink } from '../peers/peer-errors.ts';
import { textField } from './line-values.ts';

const maxCompactions = 500;
const maxAddresses = 20;
const maxLinkLines = 100;

/** The messages with the settings of a member. One that refuses them logs only the first two. */
const withSettings =
	/^(?:Running:|recognized and used environment variable|(?:starting an|closing) etcd server|now serving)/;
const ownUrls = /(advertise|listen)[-_](?:peer|client)[-_]urls\W{1,4}(?:variable-value\W{3})?(https?:[^"]{1,1000})/gi;

/** Collects what an etcd member logs about itself. */
export class MemberFacts {
	#memberId: string | undefined;
	#hasOtherId = false;
	readonly #clusterIds = new Set<string>();
	#initialCluster: string | undefined;
	#defragmented: LogDigest['defragmented'];
	readonly #addresses = new Set<string>();
	readonly #compactions = new Map<number, string>();
	readonly #linkLines: LogLine[] = [];

	add(line: LogLine): void {
		const id = textField(line, 'local-member-id');
		this.#memberId ??= id;
		this.#hasOtherId ||= id !== undefined && id !== this.#memberId;
		const clusterId = textField(line, 'cluster-id');
		if (clusterId !== undefined && this.#clusterIds.size < 2) {
			this.#clusterIds.add(clusterId);
		}
		this.#initialCluster ??= textField(line, 'initial-cluster') || undefined;
		if (line.msg === 'finished defragmenting directory') {
			this.#addDefragmentation(line);
		} else if (line.msg === 'finished scheduled compaction') {
			this.#addCompaction(line);
		} else if (withSettings.test(line.msg)) {
			this.#addAddresses(line);
		} else if (isAboutLink(line.msg) && this.#linkLines.push(line) > maxLinkLines) {
			this.#linkLines.shift();
		}
	}

	/** A listen address counts only once the member serves it: that of another host is a usual mistake. */
	#addAddresses({ msg, fields }: LogLine): void {
		const urls = [...JSON.stringify(fields).matchAll(ownUrls)]
			.filter(([, use = '']) => use.toLowerCase() === 'advertise' || msg.startsWith('now serving'))
			.flatMap(([, , list = '']) => list.split(','));
		for (const url of urls.filter(each => !isLoopback(each))) {
			const address = URL.parse(url)?.host;
			if (address && this.#addresses.size < maxAddresses) {
				this.#addresses.add(address);
			}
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

	/** `end` is the time of the last line. */
	finish(
		end: number,
		hasSeveralHosts: boolean,
	): Pick<
		LogDigest,
		| 'memberId'
		| 'clusterId'
		| 'initialCluster'
		| 'addresses'
		| 'hasSeveralWriters'
		| 'missedPeers'
		| 'defragmented'
		| 'compactions'
	> {
		const hasSeveralWriters = hasSeveralHosts || this.#hasOtherId;
		const missedPeers = hasSeveralWriters ? [] : findMissedPeers(this.#linkLines, end);
		const [clusterId, otherClusterId] = this.#clusterIds;
		return {
			...(clusterId !== undefined && otherClusterId === undefined && { clusterId }),
			...(hasSeveralWriters && { hasSeveralWriters }),
			...(missedPeers.length > 0 && { missedPeers }),
			...(this.#memberId !== undefined && { memberId: this.#memberId }),
			...(this.#initialCluster !== undefined && { initialCluster: this.#initialCluster }),
			...(this.#addresses.size > 0 && { addresses: [...this.#addresses] }),
			...(this.#defragmented && { defragmented: this.#defragmented }),
			compactions: Array.from(this.#compactions, ([revision, hash]) => ({ revision, hash })),
		};
	}
}
