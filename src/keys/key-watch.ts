import { changedFields, type FieldChange } from '../backup/object-versions.ts';
import { t } from '../base/localize.ts';
import type { IKeyValue, Watcher } from '../etcd/client/etcd3.ts';
import type { KubeObject } from '../model/kubernetes.ts';
import { decodeValue } from '../storage/format/decoded-value.ts';
import { shownValue } from '../storage/inspect/shown-value.ts';

/** A write to a watched key. */
export interface LiveChange {
	readonly key: Uint8Array;
	readonly revision: number;
	readonly what: 'created' | 'changed' | 'deleted';
	/** Fields of an object, or the whole value with an empty path. Secrets are hidden. */
	readonly changes: readonly FieldChange[];
}

export interface WatchHost {
	onChange(change: LiveChange): void;
	/** A problem, such as a lost connection, once for each outage; undefined if the connection is there again. */
	onState(problem: string | undefined): void;
	/** The watch has ended, for example because the user has lost the permission. */
	onEnd(reason: string): void;
}

/** etcd gives no reason if it cancels a watch because its revision was compacted. */
const compacted = /^Watcher canceled: (|.*required revision has been compacted)$/;

/** Reports each change once and in order, also across lost connections. */
export class KeyWatch {
	/** Rejects if etcd refuses the watch. */
	readonly started: Promise<void>;
	readonly #create: () => Watcher;
	readonly #host: WatchHost;
	readonly #reasonOf: (error: Error) => string;
	#watcher: Watcher | undefined;
	/** All changes up to this revision were reported; undefined until etcd has accepted the watch. */
	#reported: number | undefined;
	#hasStarted = false;
	#isLost = false;

	constructor(create: () => Watcher, host: WatchHost, reasonOf: (error: Error) => string) {
		this.#create = create;
		this.#host = host;
		this.#reasonOf = reasonOf;
		this.started = new Promise((resolve, reject) => {
			this.#attach()
				.on('connected', () => resolve())
				.on('error', reject);
		});
	}

	/** With a reason, the host is informed. */
	stop(reason?: string): void {
		const watcher = this.#watcher;
		this.#watcher = undefined;
		// Fails only if the connection is closed, which also ends the watch.
		watcher?.cancel().catch(() => undefined);
		if (watcher && reason !== undefined) {
			this.#host.onEnd(reason);
		}
	}

	#attach(): Watcher {
		const watcher = this.#create();
		this.#watcher = watcher;
		return watcher
			.on('connecting', request => {
				// The library would continue after the member's current revision, which skips changes that were not sent yet.
				Object.assign(request, { start_revision: this.#reported === undefined ? 0 : this.#reported + 1 });
			})
			.on('connected', ({ header }) => this.#connected(Number(header.revision)))
			.on('data', ({ header, events }) => {
				// Without events, it is a progress notification: nothing has changed up to its revision.
				this.#reported = Math.max(this.#reported ?? 0, Number(events.at(-1)?.kv.mod_revision ?? header.revision));
			})
			.on('put', (now, before) => this.#host.onChange(changeOf(now, before, false)))
			.on('delete', (now, before) => this.#host.onChange(changeOf(now, before, true)))
			.on('disconnected', error => this.#disconnected(error))
			.on('error', error => this.#canceled(error));
	}

	#connected(revision: number): void {
		this.#hasStarted = true;
		this.#reported ??= revision;
		if (this.#isLost) {
			this.#isLost = false;
			this.#host.onState(undefined);
		}
		if (revision < this.#reported) {
			this.#host.onState(
				t(
					'The member is at revision {0}, and the watch continues after revision {1}. If the cluster was restored, start the watch again.',
					revision,
					this.#reported,
				),
			);
		}
	}

	#disconnected(error: Error): void {
		if (this.#watcher && this.#hasStarted && !this.#isLost) {
			this.#isLost = true;
			this.#host.onState(t('The connection was lost. Quorum tries again. ({0})', this.#reasonOf(error)));
		}
	}

	#canceled({ message }: Error): void {
		const reported = this.#reported;
		const isWanted = this.#watcher !== undefined && this.#hasStarted;
		this.#watcher = undefined;
		if (isWanted && reported !== undefined && compacted.test(message)) {
			this.#reported = undefined;
			this.#attach();
			this.#host.onState(
				t('Changes after revision {0} may be missing because of a compaction. New changes are shown.', reported),
			);
		} else if (isWanted) {
			this.#host.onEnd(message);
		}
	}
}

function changeOf(now: IKeyValue, before: IKeyValue | undefined, isDeleted: boolean): LiveChange {
	return {
		key: now.key,
		revision: Number(now.mod_revision),
		// The previous value is also missing if it was compacted.
		what: isDeleted ? 'deleted' : Number(now.version) > 1 ? 'changed' : 'created',
		changes: changesOf(now.key, before?.value, isDeleted ? undefined : now.value),
	};
}

/** The changed fields of an object; otherwise the value before and after. */
function changesOf(key: Uint8Array, before: Uint8Array | undefined, after: Uint8Array | undefined): FieldChange[] {
	const objectOf = (value: Uint8Array | undefined) => value && decodeValue(key, value, true).object;
	const [old, now] = [objectOf(before), objectOf(after)];
	if (old && now) {
		// An object in etcd has the fields of every Kubernetes object.
		return changedFields(old as unknown as KubeObject, now as unknown as KubeObject);
	}
	const shown = (value: Uint8Array | undefined) => value && String(shownValue(key, value)['shownValue']);
	return [{ path: '', before: shown(before), after: shown(after) }];
}
