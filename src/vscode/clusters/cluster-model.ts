import type { Run } from '../../app/diagnosis.ts';
import type { App } from '../app.ts';
import { readRunSettings } from '../settings.ts';
import { renamed, type SessionRun } from '../session.ts';
import { targetOf, type Cluster, type ClusterState } from './cluster.ts';
import type { ClusterStore, KnownMembers, RunKind } from './cluster-store.ts';
import { knownAfter, nothingKnown, unseenState, type Knowledge } from './knowledge.ts';
import type { PolledModel } from './polling.ts';

/** State that was not seen again for this long is old. */
const liveMs = 10_000;

/** Too large for the activation, so it is loaded with the first model. */
let derivation: typeof import('./cluster-state.ts') | undefined;

async function loadDerivation(): Promise<typeof import('./cluster-state.ts')> {
	return (derivation ??= await import('./cluster-state.ts'));
}

export interface ModelListener {
	onChange(key: string): void;
	onForget(key: string): void;
}

/** One cluster: its identity, live state and last diagnosis. It polls while it is connected and a view shows it. */
export class ClusterModel {
	readonly #app: App;
	readonly #listener: ModelListener;
	#key: string;
	#cluster: Cluster | undefined;
	#knowledge = nothingKnown;
	#state = unseenState(nothingKnown);
	#appearance = '';
	#isGone = false;
	#views = 0;
	/** Counts each start and end of `placePollAgain`. */
	#placings = 0;
	#polling: AbortController | undefined;
	#aging: NodeJS.Timeout | undefined;
	#restored: Promise<void> | undefined;
	#restoredAt: number | undefined;
	/** Reads and writes of the store, in order. */
	#storing: Promise<void>;

	constructor(app: App, key: string, listener: ModelListener) {
		this.#app = app;
		this.#key = key;
		this.#listener = listener;
		this.#storing = loadDerivation()
			.then(() => this.#publish({}))
			.catch(error => app.log.bug(error));
	}

	get state(): ClusterState {
		return this.#state;
	}

	/** Whether the cluster has left the list. Its findings are then not shown. */
	get isGone(): boolean {
		return this.#isGone;
	}

	get known(): KnownMembers | undefined {
		return this.#knowledge.known;
	}

	/** Resolves when all that is known so far is on disk. */
	get stored(): Promise<void> {
		return this.#storing;
	}

	get cluster(): Cluster | undefined {
		return this.#cluster;
	}

	/** Sets how the cluster is reached now. Resolves when what an earlier window stored is loaded. */
	bind(cluster: Cluster): Promise<void> {
		const before = this.#cluster;
		if (before && targetOf(before) !== targetOf(cluster)) {
			this.forget();
		}
		this.#cluster = cluster;
		this.#setGone(false);
		if (before && settingsOf(before) !== settingsOf(cluster)) {
			this.#stopPolling();
		}
		this.#restored ??= this.#withStore(store => this.#restore(store, cluster));
		this.#updatePolling();
		return this.#restored;
	}

	/** The cluster is no longer listed, as after a change of the kubeconfig. What is known stays. */
	unbind(): void {
		this.#setGone(this.#cluster !== undefined);
		this.#updatePolling();
	}

	#setGone(isGone: boolean): void {
		if (isGone !== this.#isGone) {
			this.#isGone = isGone;
			this.#publish({ isLive: false }, true);
		}
	}

	/** Takes the latest diagnosis from the session. */
	followSession(): void {
		const { session } = this.#app;
		const [before, diagnosis] = [this.#knowledge.diagnosis, session.latest(this.#key)];
		const isNew =
			diagnosis !== undefined && ![before?.report.takenAt, this.#restoredAt].includes(diagnosis.report.takenAt);
		const early = session.early(this.#key);
		const hasChanged = diagnosis !== before || early !== this.#knowledge.early;
		this.#knowledge = { ...this.#knowledge, diagnosis, early, isDiagnosing: session.isRunning(this.#key) };
		if (isNew && this.#cluster && targetOf(this.#cluster) !== undefined) {
			this.#markSeen('diagnosis', diagnosis);
			this.#knowledge = { ...this.#knowledge, ...derivation?.rememberDiagnosis(this.#knowledge, diagnosis) };
			this.#storeRun('diagnosis', diagnosis);
			// The diagnosis can have got a password or a way to etcd that the poll lacks.
			this.connect();
		}
		this.#publish({}, hasChanged);
	}

	/** Allows polls, and starts the next one now. */
	connect(): void {
		this.#stopPolling();
		this.#knowledge = { ...this.#knowledge, isConnected: true, problem: undefined };
		this.#updatePolling();
	}

	disconnect(): void {
		this.#knowledge = { ...this.#knowledge, isConnected: false, isLive: false, problem: undefined };
		this.#updatePolling();
	}

	/** Counts a visible view, until the returned function is called. */
	addView(): () => void {
		let isCounted = true;
		this.#views++;
		this.#updatePolling();
		return () => {
			this.#views -= Number(isCounted);
			isCounted = false;
			this.#updatePolling();
		};
	}

	async rename(cluster: Cluster): Promise<void> {
		const { poll, diagnosis } = this.#knowledge;
		this.#stopPolling();
		const moved = this.#withStore(async store => store.moveTo(await openStore(this.#app, cluster)));
		this.#key = cluster.key;
		this.#isGone = false;
		this.#cluster = cluster;
		this.#knowledge = {
			...this.#knowledge,
			poll: poll && { ...poll, run: renamed(poll.run, cluster) },
			diagnosis: diagnosis && renamed(diagnosis, cluster),
		};
		this.#publish({}, true);
		this.#updatePolling();
		await moved;
	}

	/** Drops all that is known, also on disk. */
	forget(): void {
		this.#stopPolling();
		void this.#withStore(store => store.remove());
		this.#cluster = undefined;
		this.#restored = undefined;
		this.#publish(nothingKnown, true);
		this.#app.session.forget(this.#key);
		this.#listener.onForget(this.#key);
	}

	dispose(): void {
		this.#stopPolling();
		clearTimeout(this.#aging);
	}

	#updatePolling(): void {
		const cluster = this.#isGone ? undefined : this.#cluster;
		const { isConnected, isLive } = this.#knowledge;
		if (!isConnected || this.#views === 0 || !cluster || targetOf(cluster) === undefined) {
			this.#stopPolling();
		} else if (!this.#polling) {
			this.#polling = new AbortController();
			this.#knowledge = { ...this.#knowledge, isConnecting: !isLive };
			this.#poll(cluster, this.#polling.signal).catch(error => this.#app.log.bug(error));
		}
		this.#publish({});
	}

	#stopPolling(): void {
		this.#polling?.abort();
		this.#polling = undefined;
		this.#knowledge = { ...this.#knowledge, isConnecting: false, waiting: undefined };
	}

	async #poll(cluster: Cluster, signal: AbortSignal): Promise<void> {
		const [{ keepPolling }] = await Promise.all([import('./polling.ts'), this.#restored]);
		const model: PolledModel = {
			knowledge: () => this.#knowledge,
			filesVersion: () => this.#placings,
			markSeen: run => this.#markSeen('poll', run),
			publish: change => this.#publish(change),
			store: (run, kept) => this.#storeRun('poll', run, kept),
		};
		await keepPolling(this.#app, cluster, model, signal);
	}

	/** Keeps the result of `place` unless a later poll was judged again. */
	async placePollAgain(place: (run: SessionRun) => Promise<SessionRun>): Promise<void> {
		this.#placings++;
		const { poll } = this.#knowledge;
		const placed = poll && (await place(poll.run));
		const latest = this.#knowledge.poll;
		if (placed && placed !== poll.run && latest && latest.judgment === poll.judgment) {
			this.#placings++;
			const { collected, report } = latest.run;
			const run = { ...placed, collected, report: { ...placed.report, members: report.members } };
			this.#publish({ poll: { ...latest, run } }, true);
		}
	}

	#markSeen(kind: RunKind, run: Run): void {
		clearTimeout(this.#aging);
		this.#aging = setTimeout(() => this.#publish({ isLive: false }), liveMs);
		const known = knownAfter(run, kind, this.#knowledge.known);
		if (known && JSON.stringify(known) !== JSON.stringify(this.#knowledge.known) && keepsRuns()) {
			void this.#withStore(store => store.writeMembers(known));
		}
		this.#knowledge = { ...this.#knowledge, isLive: true, known };
	}

	#storeRun(kind: RunKind, run: SessionRun, kept = run): void {
		if (keepsRuns()) {
			const cluster = this.#cluster;
			void this.#withStore(async store => {
				const { rememberNodes } = await import('../nodes/remembered-hosts.ts');
				await (cluster && rememberNodes(this.#app.globalState, cluster, run.collected.facts));
				await store.writeRun(kind, kept, this.#app.version, run.source.skipVerify);
			});
		}
	}

	async #restore(store: ClusterStore, cluster: Cluster): Promise<void> {
		const { known, ...stored } = await store.readAll(error => this.#app.log.failure(error));
		this.#knowledge = { ...this.#knowledge, known: this.#knowledge.known ?? known };
		if (!stored.diagnosed && !stored.polled) {
			return;
		}
		const { diagnosis, poll } = await (await import('./restore.ts')).judgeStored(this.#app, cluster, stored);
		if (this.#cluster?.key !== cluster.key || targetOf(this.#cluster) !== targetOf(cluster)) {
			return;
		}
		if (poll && !this.#knowledge.poll) {
			this.#knowledge = { ...this.#knowledge, poll };
		}
		if (diagnosis && !this.#app.session.latest(cluster.key)) {
			this.#restoredAt = diagnosis.report.takenAt;
			this.#app.session.add(diagnosis);
		}
		this.#publish({});
	}

	/** A failure is logged: the cluster can be shown without its store. */
	#withStore(work: (store: ClusterStore) => Promise<void>): Promise<void> {
		const cluster = this.#cluster;
		if (cluster && targetOf(cluster) !== undefined) {
			this.#storing = this.#storing
				.then(async () => work(await openStore(this.#app, cluster)))
				.catch(error => this.#app.log.failure(error));
		}
		return this.#storing;
	}

	#publish(change: Partial<Knowledge>, isForced = false): void {
		this.#knowledge = { ...this.#knowledge, ...change };
		const state = derivation?.clusterStateOf(this.#knowledge) ?? unseenState(this.#knowledge);
		const appearance = derivation?.appearanceOf(state) ?? '';
		if (isForced || !derivation || derivation.hasOtherParts(state, this.#state) || appearance !== this.#appearance) {
			this.#state = state;
			this.#appearance = appearance;
			this.#listener.onChange(this.#key);
		}
	}
}

async function openStore({ storageUri }: App, cluster: Cluster): Promise<ClusterStore> {
	const { ClusterStore } = await import('./cluster-store.ts');
	return new ClusterStore(storageUri.fsPath, cluster.key, targetOf(cluster) ?? '');
}

function keepsRuns(): boolean {
	return (readRunSettings().keepRuns ?? 0) > 0;
}

function settingsOf({ access }: Cluster): string {
	return access.kind === 'connection' ? JSON.stringify(access.saved) : '';
}
