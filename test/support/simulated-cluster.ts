import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import { ExpectedError } from '../../src/base/errors.ts';
import { calls, type Call } from '../../src/etcd/client/calls.ts';
import type { MemberClient } from '../../src/etcd/client/member-client.ts';
import type { Member, Status } from '../../src/model/facts.ts';
import { ProbeError } from '../../src/net/request-failure.ts';
import type { Step } from '../../src/operations/plan.ts';

/**
 * `cut-off`: responds without a leader. `stale`: still names the leader, as just after it was cut off or while its disk hangs.
 * `deposed`: cut off, and still names itself as the leader.
 */
export const faults = ['dead', 'hanging', 'cut-off', 'stale', 'deposed'] as const;
export type Health = 'healthy' | (typeof faults)[number];

export interface Layout {
	readonly voters: readonly Health[];
	readonly learners: readonly Health[];
	readonly isElecting: boolean;
	/** As with kubeadm, where no API server reaches a learner. */
	readonly areLearnersHidden: boolean;
}

interface Node extends Member {
	isLearner: boolean;
	peerUrls: readonly string[];
	clientUrls: readonly string[];
	health: Health;
	index: number;
	quotaBytes: number;
}

const MiB = 1024 ** 2;

/**
 * A double of a cluster, for more combinations of faults than real members allow in a test. It counts votes without the code of
 * the product, and has none of etcd's own guards.
 */
export class SimulatedCluster {
	nodes: Node[] = [];
	/** The steps that took the quorum from a cluster that had it. */
	readonly outages: string[] = [];
	readonly #layout: Layout;
	#leaderId = '';
	#index = 1000;
	#created = 0;
	#isCompacted = false;
	#hasAlarm = true;
	#isDowngrading = true;

	constructor(layout: Layout) {
		this.#layout = layout;
		layout.voters.forEach(health => this.#add(health, false));
		layout.learners.forEach(health => this.#add(health, true));
	}

	get voters(): Node[] {
		return this.nodes.filter(node => !node.isLearner);
	}

	get healthyVoters(): Node[] {
		return this.voters.filter(node => node.health === 'healthy');
	}

	get hasMajority(): boolean {
		return this.healthyVoters.length > this.voters.length - this.healthyVoters.length;
	}

	get leader(): Node | undefined {
		const candidates = this.hasMajority && !this.#layout.isElecting ? this.healthyVoters : [];
		return candidates.find(({ id }) => id === this.#leaderId) ?? candidates[0];
	}

	#add(health: Health, isLearner: boolean, peerUrls?: readonly string[]): void {
		const name = `m${this.#created++}`;
		// A new member publishes its client URL when it starts.
		const urls = { peerUrls: peerUrls ?? [`http://${name}:2380`], clientUrls: peerUrls ? [] : [`http://${name}:2379`] };
		const id = `a${name.slice(1)}`;
		this.nodes.push({ id, name, ...urls, isLearner, health, index: this.#index, quotaBytes: 128 * MiB });
	}

	#node(id: string | undefined): Node {
		return this.nodes.find(node => node.id === id) ?? assert.fail(`No member ${id}`);
	}

	namedLeader(node: Node): string {
		// A learner starts no election, so it never gives up its leader.
		const keepsLeader = node.isLearner || node.health === 'stale';
		if (node.health === 'deposed' && !node.isLearner) return node.id;
		return (keepsLeader || node.health === 'healthy' ? this.leader?.id : undefined) ?? (keepsLeader ? 'a0' : '0');
	}

	#status(node: Node): Status {
		return {
			clusterId: 'c1',
			memberId: node.id,
			version: '3.6.9',
			leaderId: this.namedLeader(node),
			isLearner: node.isLearner,
			revision: 500,
			raftTerm: node.health === 'deposed' ? 1 : 2,
			raftIndex: node.index,
			raftAppliedIndex: node.index,
			dbSizeBytes: 128 * MiB,
			dbSizeInUseBytes: 100 * MiB,
			quotaBytes: node.quotaBytes,
			errors: this.#hasAlarm ? [`memberID:${0xa0} alarm:NOSPACE `] : [],
			...(this.#isDowngrading && { downgradeTarget: '3.5.0' }),
		};
	}

	#reach(url: string): Node {
		const node = this.nodes.find(({ clientUrls }) => clientUrls.includes(url));
		if (node?.isLearner && this.#layout.areLearnersHidden) throw new ProbeError('tcp', 'No route.', 'omitted');
		if (!node || node.health === 'dead') throw new ProbeError('tcp', 'ECONNREFUSED');
		if (node.health === 'hanging') throw new ProbeError('deadline', 'No response.');
		return node;
	}

	#commit(node: Node | undefined): void {
		if (!this.leader || node?.health !== 'healthy') throw new ProbeError('deadline', 'No response.');
		this.#index++;
		this.nodes.filter(({ health }) => health === 'healthy').forEach(each => (each.index = this.#index));
	}

	#answer(node: Node, call: Call<unknown>): unknown {
		if (call === calls.status) return this.#status(node);
		if (node.isLearner) throw new ProbeError('etcd', 'Not supported for a learner.', 'unsupported');
		const isRead = isDeepStrictEqual(call.request, calls.read(false).request);
		if (isRead || call === calls.memberListNow || call === calls.alarms) this.#commit(node);
		if (call === calls.memberList || call === calls.memberListNow) {
			const members = this.nodes.map(({ health: _, index: __, quotaBytes: ___, ...member }) => member);
			return { clusterId: 'c1', members };
		}
		if (call === calls.alarms) return this.#hasAlarm ? [{ memberId: 'a0', alarm: 'NOSPACE' }] : [];
		// The keys of Kubernetes, which do not exist here.
		if (call.read === calls.firstNamespace.read) return { revision: 500 };
		assert.equal(call.path, calls.read(false).path);
		if (!isRead && this.#isCompacted) throw new ProbeError('etcd', 'required revision has been compacted');
		return undefined;
	}

	#metrics(node: Node): string {
		const isConnected = (peer: Node) => Number(node.health === 'healthy' && peer.health === 'healthy');
		return this.nodes
			.filter(peer => peer !== node)
			.map(peer => `etcd_network_active_peers{Local="${node.id}",Remote="${peer.id}"} ${isConnected(peer)}\n`)
			.join('');
	}

	readonly open = (endpoint: string): MemberClient => {
		const client = {
			endpoint,
			call: async (call: Call<unknown>) => this.#answer(this.#reach(endpoint), call),
			front: async () => ({ status: 200, body: '{"etcdserver":"3.6.9","etcdcluster":"3.6.0"}' }),
			page: async () => ({ status: 200, body: this.#metrics(this.#reach(endpoint)) }),
			close: () => undefined,
		};
		// Plans use nothing else of a client.
		return client as unknown as MemberClient;
	};

	/** Does what the step does, without its conditions. Throws `ExpectedError` if the member cannot do it. */
	perform(step: Step): void {
		const hadMajority = this.hasMajority;
		const interrupted = this.#apply(step);
		const votes = this.healthyVoters.filter(node => node !== interrupted).length;
		if (hadMajority && votes <= this.voters.length - votes) {
			this.outages.push(step.id);
		}
	}

	/** Returns the member that does not vote during the step. */
	#apply({ id, action }: Step): Node | undefined {
		if (action.kind !== 'etcd') {
			return this.#applyByHand(id);
		}
		const { call } = action;
		const node = this.#reach(action.endpoint);
		if (call.name === 'defragment') return node;
		if (call.name === 'snapshot') return undefined;
		this.#commit(node);
		switch (call.name) {
			case 'member-update':
				this.#node(call.memberId).peerUrls = call.peerUrls;
				return this.#node(call.memberId);
			case 'member-remove':
				this.nodes = this.nodes.filter(each => each.id !== call.memberId);
				break;
			case 'member-add':
				this.#add('dead', call.isLearner, call.peerUrls);
				break;
			case 'member-promote': {
				const { member } = call;
				const found = this.nodes.find(each => 'peerUrl' in member && each.peerUrls.includes(member.peerUrl));
				this.#node(found?.id).isLearner = false;
				break;
			}
			case 'move-leader':
				if (node !== this.leader) throw new ExpectedError('etcdserver: not leader');
				this.#leaderId = call.targetId;
				// The leader accepts no writes while it waits for a target that does not respond.
				if (this.leader?.id !== call.targetId) this.outages.push(id);
				break;
			default:
				this.#isCompacted ||= call.name === 'compact';
				this.#hasAlarm &&= call.name !== 'disarm';
				this.#isDowngrading &&= call.name !== 'downgrade-cancel';
		}
		return undefined;
	}

	#applyByHand(id: string): Node | undefined {
		if (id.startsWith('quota-')) {
			const restarted = this.#node(id.slice('quota-'.length));
			restarted.quotaBytes = 1024 * MiB;
			return restarted;
		}
		if (id === 'start') {
			const added = this.#node(this.nodes.at(-1)?.id);
			Object.assign(added, { health: 'healthy', index: this.#index, clientUrls: [`http://${added.name}:2379`] });
		} else {
			assert.ok(['verify-snapshot', 'empty', 'renew'].includes(id), `The effect of step ${id} is not simulated.`);
		}
		return undefined;
	}
}
