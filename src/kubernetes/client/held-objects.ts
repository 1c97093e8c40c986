import { isDeepStrictEqual } from 'node:util';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { withoutSecrets } from '../../engine/redact.ts';
import type { KubeObject } from '../../model/kubernetes.ts';

export interface HoldingRule {
	readonly limit: number;
	/** Above the limit, the objects whose rank sorts first are dropped. Without it, too many objects are an error. */
	readonly rank?: (object: KubeObject) => string;
	/** The part of an object whose change matters; default: all of it. */
	readonly pickContent?: (object: KubeObject) => unknown;
	/** What is held after a change that does not matter; default: the object as it was. */
	readonly update?: (before: KubeObject, received: KubeObject) => KubeObject;
}

/** A part of such a list would make the other objects look deleted. */
export class TooManyObjectsError extends ExpectedError {
	constructor(limit: number) {
		super(t('More than {0} objects are too many to keep current. A diagnosis reads all of them.', limit));
	}
}

/** Objects are dropped in batches, because sorting after each change is slow. */
const batchShare = 0.2;

/** The objects of a watched list, without secrets. */
export class HeldObjects {
	readonly #rule: HoldingRule;
	readonly #objects = new Map<string, KubeObject>();
	#sorted: readonly KubeObject[] | undefined;
	/** The highest rank that was dropped. */
	#dropped: string | undefined;
	/** The keys of a list that is being read again. */
	#listed: Set<string> | undefined;

	constructor(rule: HoldingRule) {
		this.#rule = rule;
	}

	/** In the order of the API server. The same array until a change matters. */
	get objects(): readonly KubeObject[] {
		return (this.#sorted ??= [...this.#objects.keys()].sort().flatMap(key => this.#objects.get(key) ?? []));
	}

	/** Also with the updates that do not matter. */
	get newest(): Iterable<KubeObject> {
		return this.#objects.values();
	}

	get size(): number {
		return this.#objects.size;
	}

	get isCut(): boolean {
		return this.#dropped !== undefined;
	}

	/** Returns whether the change matters. Throws `TooManyObjectsError`. */
	put(received: KubeObject): boolean {
		const { rank, pickContent, update } = this.#rule;
		if (rank && this.#dropped !== undefined && rank(received) <= this.#dropped) {
			return false;
		}
		const key = makeKey(received);
		const before = this.#objects.get(key);
		const pick = pickContent ?? ((object: KubeObject) => object);
		const isAlike = (object: KubeObject) => before !== undefined && isDeepStrictEqual(pick(before), pick(object));
		this.#listed?.add(key);
		// Content that equals what is held has no secret.
		const isKnown = isAlike(received);
		const object = isKnown ? received : removeSecrets(received);
		if (before && (isKnown || (object !== received && isAlike(object)))) {
			this.#objects.set(key, update?.(before, object) ?? before);
			return false;
		}
		this.#objects.set(key, object);
		this.renew();
		this.#keepLimit();
		return true;
	}

	/** Returns whether the object was held. */
	remove(object: KubeObject): boolean {
		return this.#delete(makeKey(object));
	}

	beginList(): void {
		this.#listed = new Set();
		this.#dropped = undefined;
	}

	/** Drops the objects that were not put since `beginList`. */
	endList(): void {
		[...this.#objects.keys()].filter(key => !this.#listed?.has(key)).forEach(key => this.#delete(key));
		this.#listed = undefined;
	}

	clear(): void {
		this.beginList();
		this.endList();
	}

	/** Makes `objects` a new array, with the newest objects. */
	renew(): void {
		this.#sorted = undefined;
	}

	#delete(key: string): boolean {
		const wasHeld = this.#objects.delete(key);
		if (wasHeld) {
			this.renew();
		}
		return wasHeld;
	}

	#keepLimit(): void {
		const { limit, rank } = this.#rule;
		if (!rank && (this.#listed ?? this.#objects).size > limit) {
			throw new TooManyObjectsError(limit);
		}
		if (rank && this.#objects.size > limit) {
			const ranked = [...this.#objects].map(([key, object]) => ({ key, rank: rank(object) }));
			const dropped = ranked.sort((a, b) => (a.rank < b.rank ? -1 : 1)).slice(0, Math.ceil(limit * batchShare));
			dropped.forEach(({ key }) => this.#objects.delete(key));
			this.#dropped = dropped.at(-1)?.rank;
		}
	}
}

function makeKey({ metadata }: KubeObject): string {
	return `${metadata.namespace ?? ''}/${metadata.name}`;
}

/** The objects of all lists are treated alike, so any list will do. */
export function removeSecrets(object: KubeObject): KubeObject {
	const { pods } = withoutSecrets({ facts: { pods: { served: true, objects: [object] } }, gaps: {} }).facts;
	const [cleaned] = pods?.objects ?? [];
	if (!cleaned) {
		throw new Error('Removing secrets has dropped an object.');
	}
	return cleaned;
}
