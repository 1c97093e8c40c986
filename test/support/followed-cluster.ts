import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import type { Poller } from '../../src/app/live/poller.ts';
import { explain } from '../../src/engine/explain.ts';
import { clusterStateOf } from '../../src/vscode/clusters/cluster-state.ts';
import type { ClusterState } from '../../src/vscode/clusters/cluster.ts';
import { Follower } from '../../src/vscode/clusters/follower.ts';
import { nothingKnown, type Knowledge } from '../../src/vscode/clusters/knowledge.ts';
import { judgePoll, resume } from '../../src/vscode/clusters/take-poll.ts';
import { judgeWithoutFiles } from './polls.ts';

export const causesIn = ({ shown }: ClusterState) => (shown ? explain(shown.report).causes : []);

/** The state of a real cluster as the views of a window get it, in a workspace without files. */
export class FollowedCluster {
	/** Each state so far. */
	readonly states: ClusterState[] = [];
	readonly #errors: unknown[] = [];
	#knowledge: Knowledge = { ...nothingKnown, isLive: true };
	#visible = new AbortController();
	#running: Promise<void> | undefined;

	show(poller: Poller, settings?, timeoutMs = 5000): void {
		const { signal } = (this.#visible = new AbortController());
		const follower = new Follower(resume(this.#knowledge).held, {
			signal,
			open: async () => poller,
			timeoutMs: () => timeoutMs,
			readFiles: async () => undefined,
			bug: error => this.#errors.push(error),
			onProblem: () => undefined,
			onTick: waiting => waiting && this.#publish({ waiting }),
			show: async (held, fresh, hasPoll) => {
				const judge = judgeWithoutFiles(settings, signal);
				const poll = await judgePoll(this.#knowledge, { held, fresh, now: Date.now() }, judge);
				this.#publish({ poll, ...(hasPoll && { waiting: undefined }) });
				return poll;
			},
		});
		this.#running = follower.run();
	}

	async hide(): Promise<void> {
		this.#visible.abort();
		await this.#running;
	}

	forget(): void {
		this.#publish({ poll: undefined });
	}

	/** The first state from the present one on that fits. */
	async until(fits: (state: ClusterState) => unknown, ms = 60_000): Promise<ClusterState> {
		const [from, deadline] = [Math.max(0, this.states.length - 1), Date.now() + ms];
		for (let next = from; ; await setTimeout(50)) {
			assert.deepEqual(this.#errors, []);
			const found = this.states.slice(next).find(fits);
			if (found) return found;
			next = this.states.length;
			const last = this.states.at(-1);
			const causes = last && causesIn(last).map(({ cause, action }) => `${cause}: ${action}`);
			assert.ok(
				Date.now() < deadline,
				[`Expected ${fits}`, last?.health.sentence, ...(causes ?? []), JSON.stringify(last?.facts.series)].join('\n'),
			);
		}
	}

	/** Waits until this cause is shown with its steps. */
	async untilSteps(id: string) {
		const find = (state: ClusterState) => causesIn(state).find(each => each.cause === id && !each.isUnconfirmed);
		return find(await this.until(find));
	}

	#publish(change: Partial<Knowledge>): void {
		this.#knowledge = { ...this.#knowledge, ...change };
		this.states.push(clusterStateOf(this.#knowledge));
	}
}
