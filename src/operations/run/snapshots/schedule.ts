import { ClusterBusy } from '../plan-lock.ts';
import { dueAt, type Scheduled } from '../../snapshot-schedule.ts';

/** The environment of the schedule, including the clock. */
export interface ScheduleHost {
	now(): number;
	scheduled(): readonly Scheduled[];
	/** Time of the newest valid snapshot of the cluster behind this connection before `now`. */
	newestOf(name: string, now: number): Promise<number | undefined>;
	/** Saves a snapshot through the plan runner; throws on failure. */
	save(name: string): Promise<void>;
	/** Called for the first failure after a success. */
	failed(name: string, error: unknown): void;
}

/** Saves due snapshots, one cluster at a time, whenever `look` is called. */
export class SnapshotSchedule {
	readonly #host: ScheduleHost;
	readonly #failedAt = new Map<string, number>();
	#isLooking = false;

	constructor(host: ScheduleHost) {
		this.#host = host;
	}

	/** Does nothing while an earlier call is still running. */
	async look(): Promise<void> {
		if (this.#isLooking) {
			return;
		}
		this.#isLooking = true;
		try {
			for (const each of this.#host.scheduled()) {
				await this.#saveIfDue(each);
			}
		} finally {
			this.#isLooking = false;
		}
	}

	/** Allows an immediate retry of all connections after a change of the settings. */
	forgive(): void {
		this.#failedAt.clear();
	}

	async #saveIfDue(scheduled: Scheduled): Promise<void> {
		const { name } = scheduled;
		const isKnown = this.#failedAt.has(name);
		try {
			const takenAt = await this.#host.newestOf(name, this.#host.now());
			const failedAt = this.#failedAt.get(name);
			const standing = { ...(takenAt !== undefined && { takenAt }), ...(failedAt !== undefined && { failedAt }) };
			if (dueAt(scheduled, standing, this.#host.now()) <= this.#host.now()) {
				await this.#host.save(name);
				this.#failedAt.delete(name);
			}
		} catch (error) {
			// Another window or plan is busy with the cluster: tries again at the next call.
			if (error instanceof ClusterBusy) {
				return;
			}
			this.#failedAt.set(name, this.#host.now());
			if (!isKnown) {
				this.#host.failed(name, error);
			}
		}
	}
}
