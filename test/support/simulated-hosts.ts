import assert from 'node:assert/strict';
import { ExpectedError } from '../../src/base/errors.ts';
import type { Executors, Seen } from '../../src/operations/executor.ts';
import type { EtcdCondition, LogCondition, SshCondition, Step } from '../../src/operations/plan.ts';
import type { Assessment } from '../../src/operations/recovery/assessment.ts';
import { LogComparison } from '../../src/operations/recovery/changes/log-comparison.ts';
import { databaseOf, diskOf, logOf, membersOf } from './disks.ts';
import { clusterId, ids } from './facts.ts';
import { lookWith } from './host-answers.ts';

interface Entry {
	readonly term: number;
	/** Missing in the first entry of a leader. */
	readonly key?: string;
}

export interface Host {
	readonly name: string;
	memberId: string;
	/** Undefined without files. */
	log: readonly Entry[] | undefined;
	term: number;
	isOn: boolean;
	isRunning: boolean;
	isCutOff: boolean;
	/** Whether it is a member of the cluster that the plan has started. */
	isNew: boolean;
	isCleared: boolean;
	/** Counts the changes of its certificates. */
	certificates: number;
	backedUp?: number;
}

const place = { file: '', offset: 0, isIntact: true };
const looks = membersOf().map(({ name, peerUrls, clientUrls }) =>
	lookWith({
		'file /etc/kubernetes/manifests/etcd.yaml': `apiVersion: v1
kind: Pod
metadata: { name: etcd }
spec:
  containers:
  - image: registry.k8s.io/etcd:3.6.1-0
    command: [etcd, --name=${name}, --data-dir=/var/lib/etcd, "--initial-advertise-peer-urls=${peerUrls}", "--advertise-client-urls=${clientUrls}"]
    volumeMounts: [{ name: d, mountPath: /var/lib/etcd }]
  volumes: [{ name: d, hostPath: { path: /var/lib/etcd } }]
`,
	}),
);

export function keysOf(log: Host['log']): string[] {
	return (log ?? []).flatMap(({ key }) => key ?? []);
}

/**
 * A double of three hosts and their raft logs, for more orders of events than real members allow in a test. Each entry with a key
 * was acknowledged. It runs no script: it knows a step by its ID, and a condition on a host by its sentence.
 */
export class SimulatedHosts {
	readonly hosts: readonly Host[] = ids.map((memberId, index) => ({
		...{ name: `m${index}`, memberId, log: [{ term: 1 }, { term: 1, key: 'first' }], term: 1, certificates: 0 },
		...{ isOn: true, isRunning: true, isCutOff: false, isNew: false, isCleared: false },
	}));
	/** The keys that a plan has moved aside while its new cluster lacked them. */
	readonly givenUp = new Set<string>();
	/** The snapshot that a plan has saved. */
	saved: Host['log'];
	/** Counts the members that a plan has stopped, and the elections. */
	stops = 0;
	elections = 0;
	step: Step | undefined;
	#leaderTerm: number | undefined = 1;
	#written = 0;

	#host(name: string): Host {
		const host = this.hosts.find(each => each.name === name) ?? assert.fail(`No host ${name}`);
		if (!host.isOn) throw new ExpectedError(`${name}: No route to host`);
		return host;
	}

	get #connected(): Host[] {
		const all = this.hosts.filter(host => host.isOn && host.isRunning && host.log && !host.isCutOff && !host.isNew);
		return all.length >= 2 ? all : [];
	}

	/** Lets the old cluster elect a leader or lose it, and copies the log of the leader. */
	settle(key?: string): void {
		const connected = this.#connected;
		const [leader] = connected.toSorted((a, b) => (b.log?.length ?? 0) - (a.log?.length ?? 0));
		if (!leader) return void (this.#leaderTerm = undefined);
		const isElected = this.#leaderTerm === undefined;
		const term = (this.#leaderTerm ??= Math.max(...this.hosts.map(each => each.term)) + 1);
		this.elections += Number(isElected);
		const log = [...(leader.log ?? []), ...(isElected ? [{ term }] : []), ...(key ? [{ term, key }] : [])];
		connected.forEach(host => Object.assign(host, { log, term }));
	}

	write(): void {
		this.settle(`key-${this.#written++}`);
	}

	/** What the inspection of the hosts finds. */
	assess(): Assessment[] {
		return this.hosts.map((each, index) => {
			const { name, log, memberId, term } = each;
			const host = { name, ssh: { name, destination: name, sudo: false } };
			if (!each.isOn) return { host: { ...host, isLost: true }, unreachable: 'No route to host' };
			const look = { ...(looks[index] ?? assert.fail()), tools: { etcdutl: '3.6.1' } };
			if (!log) return { host, look, certificates: [], data: { files: [] } };
			const lastIndex = log.length;
			const position = { lastIndex, commitIndex: lastIndex, lastTerm: log.at(-1)?.term ?? 0, term, snapshotIndex: 0 };
			return {
				host,
				look: each.isRunning ? { ...look, process: { pid: 1, argv: ['etcd'] } } : look,
				certificates: [],
				data: { files: [{ path: 'snap/db', bytes: 1 }] },
				disk: diskOf(index, {
					memberId,
					log: logOf(position),
					database: databaseOf({ consistentIndex: lastIndex, revision: keysOf(log).length }),
				}),
				...(each.isRunning && { hasLeader: this.#connected.includes(each) }),
			};
		});
	}

	readonly executors: Executors = {
		ssh: { act: async ({ host }) => void this.#perform(this.#host(host)), ask: async each => this.#askHost(each) },
		etcd: {
			act: async ({ call }) => void (call.name === 'snapshot' ? this.#save() : this.#added.add(this.step?.id)),
			ask: async each => this.#askEtcd(each),
		},
		file: { act: async () => undefined, ask: async () => ({ holds: this.saved !== undefined, reported: '' }) },
		log: { ask: async each => this.#compare(each) },
	};

	readonly #added = new Set<string | undefined>();

	#save(): void {
		const { action } = this.step ?? assert.fail();
		const source = this.hosts.find(({ memberId }) => action.kind === 'etcd' && action.memberId === memberId);
		if (!source?.isOn || !source.isRunning) throw new ExpectedError('Connection refused');
		this.saved = source.log;
	}

	#perform(host: Host): void {
		const kind = this.step?.id.replace(/-m\d$/, '');
		if (kind === 'fence') {
			this.stops += Number(host.isRunning);
			host.isRunning = false;
		} else if (kind === 'force' || kind === 'place') {
			const log = kind === 'force' ? [...(host.log ?? []), { term: host.term + 1 }] : [{ term: 1 }];
			Object.assign(host, { isNew: true, isRunning: kind === 'force', log });
		} else if (kind === 'clear') {
			const kept = this.hosts.flatMap(({ isNew, log }) => (isNew ? keysOf(log) : []));
			keysOf(host.log)
				.filter(key => !kept.includes(key))
				.forEach(key => this.givenUp.add(key));
			Object.assign(host, { log: undefined, isCleared: true });
		} else if (kind === 'start') {
			assert.ok(host.isCleared || host.log, `${host.name} was started without data.`);
			Object.assign(host, { isRunning: true }, host.isCleared && { isNew: true, memberId: 'new', log: [{ term: 1 }] });
		} else if (kind === 'still-stopped' && host.isRunning) {
			throw new ExpectedError('etcd runs');
		} else if (kind === 'back-up') {
			host.backedUp ??= host.certificates;
		} else if (kind === 'renew' && host.certificates >= 0) {
			assert.equal(host.backedUp, host.certificates, 'The backup cannot undo the renewal.');
			host.certificates = -1;
		}
		this.settle();
	}

	#askHost(condition: SshCondition): Seen {
		const host = this.#host(condition.host);
		const { doneWhen, postcheck } = this.step ?? {};
		const answers: readonly (readonly [RegExp, boolean])[] = [
			[/has no leader/, !this.#connected.includes(host)],
			[/is stopped on|is not running on/, !host.isRunning],
			[/without --force-new-cluster/, host.isRunning],
			[/has its database/, host.log !== undefined],
			[/is moved aside/, host.isCleared],
			[/restored data is in place/, host.isNew],
			[/is configured to/, host.isRunning],
			[/has the present certificates/, host.backedUp === host.certificates],
		];
		const [, holds = condition !== doneWhen || condition === postcheck] =
			answers.find(([words]) => words.test(condition.holds)) ?? [];
		return { holds, reported: holds ? condition.holds : condition.fails };
	}

	#askEtcd(condition: EtcdCondition): Seen {
		const { question, endpoints } = condition;
		const asked = this.hosts.filter((_, index) => endpoints.includes(membersOf()[index]?.clientUrls[0] ?? ''));
		const answers: Partial<Record<typeof question.name, boolean>> = {
			silent: asked.every(({ isOn, isRunning }) => !isOn || !isRunning),
			'revision-at-least': asked.every(({ log }) => 'revision' in question && keysOf(log).length >= question.revision),
			'no-leader': !asked.some(host => this.#connected.includes(host)),
			healthy: asked.every(host => host.isOn && host.isRunning && (host.isNew || this.#connected.includes(host))),
		};
		const isDone = condition !== this.step?.doneWhen || this.#added.has(this.step.id);
		return { holds: answers[question.name] ?? isDone, reported: question.name };
	}

	#compare(condition: LogCondition): Seen {
		const { log, memberId, term } = this.#host(condition.host);
		const comparison = new LogComparison(condition, condition.savedIn === undefined ? undefined : this.saved?.length);
		if (log) comparison.add({ ...place, type: 'metadata', metadata: { clusterId, memberId } });
		for (const [index, entry] of (log ?? []).entries()) {
			const keys = entry.key === undefined ? [] : [new TextEncoder().encode(entry.key)];
			const request = { kind: entry.key === undefined ? 'empty' : 'put', fields: {}, keys };
			comparison.add({
				...place,
				type: 'entry',
				entry: { type: 'normal', index: index + 1, term: entry.term, dataBytes: 0, request },
			});
		}
		comparison.add({ ...place, type: 'state', state: { term, vote: memberId, commit: log?.length ?? 0 } });
		return comparison.result(log !== undefined);
	}
}
