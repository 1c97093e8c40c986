import type { Run } from '../app/diagnosis.ts';
import type { Report } from '../engine/diagnose.ts';
import { Emitter } from './emitter.ts';

/** Source of reports: a cluster, an opened file, or nodes that belong to no listed cluster. */
export interface Source {
	/** Stable across runs; also part of tree item IDs. */
	readonly key: string;
	readonly name: string;
	readonly kind: 'connection' | 'recording' | 'import' | 'bundle' | 'kubernetes' | 'nodes' | 'statefulset';
	readonly skipVerify: boolean;
	/** The sample has charts of its one diagnosis, as a cluster that was just connected has. */
	readonly isCharted?: boolean;
}

export interface SessionRun extends Run {
	readonly source: Source;
	/** The report before suppression comments are applied. */
	readonly judged: Report;
	/** Files with findings: displayed path → URI. */
	readonly files: ReadonlyMap<string, string>;
	/** Files of the diagnosed node that the user can open, if it is this machine. */
	readonly readableFiles?: ReadonlySet<string>;
}

export function renamed(run: SessionRun, { key, name }: Pick<Source, 'key' | 'name'>): SessionRun {
	const named = (report: Report): Report => ({ ...report, cluster: { ...report.cluster, name } });
	return { ...run, source: { ...run.source, key, name }, report: named(run.report), judged: named(run.judged) };
}

/** The last two diagnoses of each source, as they were made. Views show `Clusters`, which adds the live state. */
export class Session {
	readonly #runs = new Map<string, readonly SessionRun[]>();
	readonly #running = new Map<string, Promise<SessionRun | undefined>>();
	readonly #early = new Map<string, SessionRun>();
	readonly #changed = new Emitter<void>();
	/** Fires when a run starts, ends, or is removed. */
	readonly onDidChange = this.#changed.event;

	latest(key: string): SessionRun | undefined {
		return this.#runs.get(key)?.[0];
	}

	/** What a run in progress has proved so far. It is only shown: not stored, compared or exported. */
	early(key: string): SessionRun | undefined {
		return this.#early.get(key);
	}

	setEarly(run: SessionRun): void {
		if (this.isRunning(run.source.key)) {
			this.#early.set(run.source.key, run);
			this.#changed.fire();
		}
	}

	previous(key: string): SessionRun | undefined {
		return this.#runs.get(key)?.[1];
	}

	/** The latest run of each source, in the order in which the sources were added. */
	all(): SessionRun[] {
		return [...this.#runs.values()].flatMap(runs => runs.slice(0, 1));
	}

	/** The sources that have a run, or one in progress. */
	keys(): string[] {
		return [...new Set([...this.#runs.keys(), ...this.#running.keys()])];
	}

	/** The same run from another file, such as a copy of a recording. Without it, each finding would be listed twice. */
	sameRun({ takenAt, cluster }: Report): SessionRun | undefined {
		return this.all().find(
			({ source, report }) =>
				source.kind !== 'connection' && report.takenAt === takenAt && report.cluster.id === cluster.id,
		);
	}

	isRunning(key?: string): boolean {
		return key === undefined ? this.#running.size > 0 : this.#running.has(key);
	}

	add(run: SessionRun): void {
		this.#runs.set(run.source.key, [run, ...(this.#runs.get(run.source.key) ?? [])].slice(0, 2));
		this.#changed.fire();
	}

	/** Replaces the latest run of its source, for example after its findings were placed again. */
	replace(run: SessionRun): void {
		const [latest, ...older] = this.#runs.get(run.source.key) ?? [];
		if (latest?.report.takenAt === run.report.takenAt) {
			this.#runs.set(run.source.key, [run, ...older]);
			this.#changed.fire();
		}
	}

	/** Moves the runs of a renamed source. */
	move(key: string, to: Pick<Source, 'key' | 'name'>): void {
		const runs = this.#runs.get(key) ?? [];
		this.#runs.delete(key);
		if (runs.length > 0) {
			this.#runs.set(
				to.key,
				runs.map(run => renamed(run, to)),
			);
		}
		this.#changed.fire();
	}

	forget(key: string): void {
		this.#runs.delete(key);
		this.#changed.fire();
	}

	/** Starts a run, or joins one in progress for the same source. `undefined` if it was canceled. */
	run(key: string, start: () => Promise<SessionRun | undefined>): Promise<SessionRun | undefined> {
		const running = this.#running.get(key) ?? this.#begin(key, start);
		return running;
	}

	#begin(key: string, start: () => Promise<SessionRun | undefined>): Promise<SessionRun | undefined> {
		const running = start()
			.then(run => {
				this.#early.delete(key);
				if (run) {
					this.add(run);
				}
				return run;
			})
			.finally(() => {
				this.#early.delete(key);
				this.#running.delete(key);
				this.#changed.fire();
			});
		this.#running.set(key, running);
		this.#changed.fire();
		return running;
	}
}
