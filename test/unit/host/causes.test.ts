// These are models: each test changes the facts of a recording of the kubeadm lab to what the lab cannot make.
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HostComponent, HostState, UnitState } from '../../../src/model/host.ts';
import { readNodeRecordings } from '../../cluster/node-recordings.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

type Editable<T> = { -readonly [K in keyof T]: Editable<T[K]> };
type State = Editable<HostState>;
type Component = Editable<HostComponent>;

interface Reply {
	endpoint: string;
	memberName?: string;
	answer?: unknown;
	silence?: { stage: string; message: string };
}
type Facts = Record<string, unknown> & { hosts: object[]; statuses: Reply[]; alarms: Reply[] };

interface Result {
	readonly summary: string;
	readonly causes: readonly { readonly cause: string; readonly because: string; readonly action: string }[];
	/** The actions of all causes. */
	readonly action: string;
	/** Those of the host checks, as "severity check". */
	readonly findings: readonly string[];
	readonly text: string;
}

const [minute, day, GiB] = [60_000, 86_400_000, 2 ** 30];
const pods = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];
let recordings: Record<string, string>;

async function replay(
	change: (state: State, facts: Facts, gaps: Record<string, string>) => void,
	name = 'healthy',
): Promise<Result> {
	const recording = JSON.parse(recordings[name] ?? '');
	const { state } = recording.facts.hosts[0];
	// The node of the lab was started a minute before.
	if (name === 'healthy') {
		(state as State).components.forEach(({ process }) => process && (process.startedAt -= day));
		(state as State).files.forEach(file => (file.modifiedAt -= day));
		[...state.certificates, ...state.kubeconfigs].forEach(each => each.modifiedAt && (each.modifiedAt -= day));
		state.bootedAt -= day;
	}
	change(state, recording.facts, recording.gaps);
	const folder = makeTempDir('causes');
	writeFileSync(join(folder, 'recording.json'), JSON.stringify(recording));
	const { stdout, stderr } = await runInProcess(['diagnose', '--replay', 'recording.json', '--format', 'json'], folder);
	assert.notEqual(stdout, '', stderr);
	const { summary, causes, verdicts } = JSON.parse(stdout);
	return {
		summary,
		causes,
		action: causes.map(({ action }: { action: string }) => action).join('\n'),
		findings: (verdicts as { check: string; findings?: { severity: string }[] }[])
			.filter(({ check }) => check.startsWith('host/'))
			.flatMap(({ check, findings = [] }) => findings.map(({ severity }) => `${severity} ${check}`)),
		text: stdout,
	};
}

function found<T>(value: T | undefined): T {
	assert.ok(value !== undefined);
	return value;
}

const part = (state: State, name: string): Component => found(state.components.find(each => each.component === name));
const file = (state: State, end: string): State['files'][number] =>
	found(state.files.find(({ path }) => path.endsWith(end)));
const certificate = (state: State, end: string): State['certificates'][number] =>
	found(state.certificates.find(({ path }) => path.endsWith(end)));
const disk = (state: State, mountPoint: string): State['disks'][number] =>
	found(state.disks.find(each => each.mountPoint === mountPoint));

/** Ends the processes, and leaves their logs empty. */
function end(state: State, ...names: readonly string[]): void {
	for (const one of names.map(name => part(state, name))) {
		state.listeners = state.listeners.filter(({ pid }) => pid !== one.process?.pid);
		delete one.process;
		if (one.health) one.health.outcome = 'refused';
		if (one.log) Object.assign(one.log, { lines: [], previous: [] });
	}
}

function stop(state: State, name: string, unit: Partial<UnitState> = {}): void {
	end(state, name);
	part(state, name).unit = {
		name: `${name}.service`,
		active: 'inactive',
		enabled: 'enabled',
		result: 'success',
		...unit,
	};
}

function crashLoop(state: State, name: string, ...lines: readonly string[]): void {
	stop(state, name, { active: 'activating', result: 'exit-code', exitStatus: 1, restarts: 40 });
	part(state, name).log = { source: 'journalctl', lines: [...lines], previous: [] };
}

function expire(state: State, at: number, isAuthority = false): void {
	for (const each of state.certificates.filter(one => one.isAuthority === isAuthority)) {
		found(each.certificate).notAfter = new Date(at).toISOString();
	}
}

function shiftClock(state: State, offset: number): void {
	state.now += offset;
	state.clockOffsetMs = offset;
}

/** Nothing of the cluster could be read. */
function hostsOnly(facts: Facts): void {
	Object.keys(facts).forEach(name => ['now', 'hosts'].includes(name) || Reflect.deleteProperty(facts, name));
}

function silence(facts: Facts, ...members: readonly string[]): void {
	const replies = Object.values(facts).flatMap(each => (Array.isArray(each) ? (each as Reply[]) : []));
	for (const reply of replies.filter(each => members.includes(each.memberName ?? '') && 'answer' in each)) {
		delete reply.answer;
		reply.silence = { stage: 'tcp', message: 'The TCP connection failed: connect ECONNREFUSED' };
	}
}

function makeWorker(state: State): void {
	state.components = state.components.filter(({ supervisor }) => supervisor === 'service');
	state.files = state.files.filter(({ use }) => use !== 'manifest');
	state.kubeconfigs = state.kubeconfigs.filter(({ path }) => path.endsWith('/kubelet.conf'));
	found(state.kubeconfigs[0]).server = 'https://10.77.0.1:6443';
	delete state.etcdData;
}

/** The host has only this service, which contains the member of etcd. */
function makeService(state: State, name: 'etcd' | 'k3s'): void {
	const { process, flags } = part(state, 'etcd');
	const unit = { name: `${name}.service`, active: 'active', enabled: 'enabled' };
	const service: Component = { component: name, supervisor: 'service', unit, manifests: [], paths: [], flags: {} };
	state.components = [{ ...service, process: found(process), flags: name === 'etcd' ? flags : {} }];
	Object.assign(state, { distribution: name, files: [], kubeconfigs: [], certificates: [] });
}

function loseData(state: State): void {
	state.etcdData = { path: '/var/lib/etcd', exists: true, walFiles: 0 };
}

function assertQuiet({ causes, findings, summary }: Result): void {
	assert.deepEqual([causes, findings], [[], []], summary);
}

describe('A model of a node', () => {
	before(() => {
		recordings = readNodeRecordings();
	});

	describe('with swap', () => {
		const withSwap = (change: (state: State) => unknown): Promise<Result> =>
			replay(state => {
				state.swaps = ['/swap.img'];
				const config = file(state, 'config.yaml');
				config.text = config.text.replace(/^failSwapOn.*\n/m, '');
				change(state);
			});

		it('names it if the kubelet does not start', async () => {
			const { summary, action } = await withSwap(state => crashLoop(state, 'kubelet'));
			assert.match(summary, /^The kubelet on cp3 is down because swap is on.* The cluster is still serving requests\./);
			assert.match(action, /swapoff -a.*fstab.*systemctl restart kubelet/s);
		});

		it('only warns while the kubelet runs, also if a comment allows swap', async () => {
			const { causes, findings } = await withSwap(
				state => (file(state, 'config.yaml').text += '# failSwapOn: false\n'),
			);
			assert.deepEqual([causes, findings], [[], ['warning host/swap-on']]);
		});

		it('does not blame it for a kubelet that has run for a day', async () => {
			const { summary } = await withSwap(state => (found(part(state, 'kubelet').health).outcome = 'timeout'));
			assert.match(summary, /because something failed that Quorum could not identify/);
		});

		it('accepts it if the configuration or a flag allows it', async () => {
			assertQuiet(await withSwap(state => (file(state, 'config.yaml').text += 'failSwapOn: false\n')));
			assertQuiet(await withSwap(state => (found(part(state, 'kubelet').process).flags['fail-swap-on'] = 'false')));
			assertQuiet(await withSwap(state => (file(state, '.env').text = 'KUBELET_KUBEADM_ARGS="--fail-swap-on=false"')));
		});
	});

	describe('with certificates that are not valid', () => {
		for (const [where, offset] of [
			['behind', -400 * day],
			['ahead', 400 * day],
		] as const) {
			it(`names a clock that is ${where}, and renews nothing`, async () => {
				const { summary, action, findings } = await replay(state => shiftClock(state, offset));
				assert.match(summary, /because its certificates are not valid at the time that its clock shows/);
				assert.doesNotMatch(action, /renew/);
				assert.deepEqual(findings, ['error host/clock-wrong']);
			});
		}

		it('renews those that have expired by both clocks', async () => {
			const { summary, action } = await replay(state => expire(state, state.now - day));
			assert.match(summary, /because the certificates expired on 2026-12-25/);
			assert.match(action, /quorum certs renew/);
		});

		it('asks to check an unsynchronized clock first', async () => {
			const { action } = await replay(state => {
				expire(state, state.now - day);
				state.isClockSynchronized = false;
			});
			assert.match(action, /clock is not synchronized.*quorum certs renew/s);
		});

		it('only warns before they expire', async () => {
			const { causes, findings } = await replay(state => {
				expire(state, state.now + 9 * day);
				state.certificates.forEach(
					({ certificate }) => certificate && (certificate.notBefore = '2026-01-01T00:00:00Z'),
				);
			});
			assert.deepEqual([causes, findings], [[], ['warning host/certificate-expired']]);
		});

		it('renews nothing from an expired CA', async () => {
			const { action } = await replay(state => expire(state, state.now - day, true));
			assert.match(action, /The CA \S+ has expired/);
			assert.doesNotMatch(action, /certs renew/);
		});

		for (const isAlone of [false, true]) {
			it(`${isAlone ? 'issues nothing' : 'issues a new one'} from a CA that signed ${isAlone ? 'nothing else' : 'others'}`, async () => {
				const { summary, action } = await replay(state => {
					end(state, 'kube-apiserver');
					const own = certificate(state, '/apiserver.crt');
					own.pair = 'differs';
					const others = state.certificates.filter(each => each !== own && each.signedBy[0] === own.signedBy[0]);
					others.forEach(each => isAlone && !each.isAuthority && (each.signedBy = []));
				});
				assert.match(summary, /because the key of apiserver.crt does not match/);
				assert.equal(action.includes('kubeadm init phase certs apiserver'), !isAlone, action);
			});
		}
	});

	describe('without memory or space', () => {
		const killed = (isOfCgroup: boolean, ago: number, hasLimit = isOfCgroup): Promise<Result> =>
			replay(state => {
				const manifest = file(state, 'kube-apiserver.yaml');
				if (hasLimit) manifest.text = manifest.text.replace('    resources:\n', '$&      limits: {memory: 100Mi}\n');
				end(state, 'kube-apiserver');
				state.oomKills = [{ program: 'kube-apiserver', at: state.now - ago, isOfCgroup }];
			});

		it('tells the memory of the host from a limit', async () => {
			const [host, limit] = [await killed(false, minute), await killed(true, minute)];
			assert.match(
				host.summary,
				/^The API server on cp3 is down because the host is out of memory.* The cluster is still serving requests\./,
			);
			assert.match(host.action, /Add memory/);
			assert.match(limit.summary, /because kube-apiserver exceeds its memory limit/);
			assert.match(limit.action, /Raise or remove the memory limit/);
		});

		it('blames no limit that the manifest does not have', async () => {
			const { summary, findings } = await killed(true, minute, false);
			assert.match(summary, /because something failed that Quorum could not identify/);
			assert.deepEqual(findings, ['error host/component-down']);
		});

		it('takes the kill of a program that has run since before it for that of another one', async () => {
			assertQuiet(
				await replay(state => (state.oomKills = [{ program: 'etcd', at: state.now - minute, isOfCgroup: false }])),
			);
		});

		it('does not blame an old kill', async () => {
			assert.match(
				(await killed(false, 30 * minute)).summary,
				/because something failed that Quorum could not identify/,
			);
		});

		it('knows the name of the process of K3s', async () => {
			const { summary } = await replay(state => {
				makeService(state, 'k3s');
				crashLoop(state, 'k3s');
				state.oomKills = [{ program: 'k3s-server', at: state.now - minute, isOfCgroup: false }];
			});
			assert.match(
				summary,
				/^k3s on cp3 is down because the host is out of memory.* The cluster is still serving requests\./,
			);
		});

		it('only warns about a nearly full disk', async () => {
			const { causes, findings } = await replay(state => (disk(state, '/var/lib/kubelet').availableBytes = GiB / 2));
			assert.deepEqual([causes, findings], [[], ['warning host/disk-full']]);
		});
	});

	describe('under systemd', () => {
		for (const [enabled, commands] of [
			['enabled', /^(?!.*systemctl enable).*systemctl start kubelet/s],
			['disabled', /systemctl enable kubelet.*systemctl start kubelet/s],
			['masked', /systemctl unmask kubelet.*systemctl enable kubelet.*systemctl start kubelet/s],
		] as const) {
			it(`starts a stopped kubelet that is ${enabled}`, async () => {
				const { summary, action, causes } = await replay(state => {
					stop(state, 'kubelet', { enabled });
					end(state, ...pods);
				});
				assert.equal(
					summary,
					'The API server on cp3 is down because kubelet is not running. The cluster is still serving requests.',
				);
				assert.match(action, commands);
				assert.equal(causes.length, 1);
			});
		}

		it('unmasks a kubelet that also has another fault', async () => {
			const { action } = await replay(state => {
				stop(state, 'kubelet', { enabled: 'masked' });
				disk(state, '/var/lib/kubelet').availableBytes = 0;
			});
			assert.match(action, /Free space.*systemctl unmask kubelet/s);
		});

		for (const isRunning of [false, true]) {
			it(`shows the error of a crash loop ${isRunning ? 'during' : 'between'} its runs`, async () => {
				const { summary, findings } = await replay(state => {
					crashLoop(state, 'kubelet', 'E1226 14:58:40.000000 7 run.go:72] "command failed" err="the moon is full"');
					const process = { pid: 8, startedAt: state.now - 100, flags: {}, isStopped: false };
					if (isRunning) part(state, 'kubelet').process = process;
				});
				assert.match(
					summary,
					/^The kubelet on cp3 is down because .*the moon is full.* The cluster is still serving requests\./,
				);
				assert.deepEqual(findings, ['error host/component-down']);
			});
		}
	});

	describe('that cannot be read or reached', () => {
		it('claims nothing without root, and says how to read the rest', async () => {
			const result = await replay(state => {
				const parts = ['files', 'certificates', 'logs', 'processes', 'data', 'runtime'] as const;
				Object.assign(state, { isRoot: false, files: [], certificates: [], kubeconfigs: [] });
				state.unread = parts.map(each => ({ part: each, reason: 'Permission denied' }));
				found(state.runtime).hasSocket = false;
				for (const one of state.components) {
					Object.assign(one, { manifests: [], paths: [], process: undefined, health: undefined, log: undefined });
				}
			});
			assertQuiet(result);
			assert.match(result.text, /sudo quorum diagnose/);
		});

		const gone = { name: 'cp9', destination: 'cp9', failure: { message: 'cp9: timed out', isUnreachable: true } };

		it('says that no host could be read', async () => {
			const { summary, text } = await replay((_, facts) => {
				hostsOnly(facts);
				facts.hosts = [gone];
			});
			assert.equal(summary, 'No host could be read.');
			assert.match(text, /cp9: timed out/);
			assert.doesNotMatch(text, /\d checks/);
		});

		it('judges the other hosts', async () => {
			const { summary } = await replay((state, facts) => {
				facts.hosts.unshift(gone);
				stop(state, 'kubelet');
			});
			assert.equal(
				summary,
				'The kubelet on cp3 is down because its unit is stopped. etcd is serving reads. Could not read cp9.',
			);
		});

		it('sends the user of a worker to the control plane', async () => {
			const { summary, action } = await replay((state, facts) => {
				hostsOnly(facts);
				makeWorker(state);
				found(state.kubeconfigs[0]?.health).outcome = 'refused';
			});
			assert.equal(summary, 'The kubelet on cp3 is not working because https://10.77.0.1:6443 is not responding.');
			assert.match(action, /Diagnose the control plane nodes/);
			assert.doesNotMatch(action, /restart/);
		});

		for (const other of [[], ['kube-scheduler']]) {
			it(`names a dead load balancer${other.length > 0 ? ' beside a dead scheduler' : ''}`, async () => {
				const { summary, action } = await replay(state => {
					found(state.kubeconfigs[0]?.health).outcome = 'timeout';
					end(state, ...other);
				});
				assert.equal(
					summary,
					'kubectl on cp3 cannot reach the API server because https://10.77.0.1:6443 is not responding. The cluster is still serving requests.',
				);
				assert.match(action, /load balancer/);
			});
		}
	});

	describe('whose etcd is at risk', () => {
		const replacement = /replace-member|member (?:remove|add|replace)|recover replace/;

		it('replaces a damaged member while the others have quorum', async () => {
			assert.match((await replay(() => undefined, 'wal')).action, replacement);
		});

		it('does not replace it without quorum', async () => {
			const { action } = await replay((_, facts) => {
				silence(facts, 'cp2');
				Reflect.deleteProperty(facts, 'linearizableReads');
			}, 'wal');
			assert.match(action, /remove no member and no data yet/);
			assert.doesNotMatch(action, replacement);
		});

		it('does not replace the only member', async () => {
			const { action } = await replay((_, facts) => hostsOnly(facts), 'wal');
			assert.match(action, /remove no member and no data yet/);
			assert.doesNotMatch(action, replacement);
		});

		const stopped: Record<string, (state: State) => void> = {
			'a stopped unit': state => {
				makeService(state, 'etcd');
				stop(state, 'etcd');
			},
			'a unit on a full disk': state => {
				makeService(state, 'etcd');
				stop(state, 'etcd', { active: 'failed', result: 'exit-code' });
				disk(state, '/var/lib/etcd').availableBytes = 0;
			},
			'the pod of a stopped kubelet': state => {
				stop(state, 'kubelet');
				end(state, ...pods);
			},
			'the pod of a stopped runtime': state => {
				stop(state, 'containerd');
				end(state, ...pods);
			},
		};
		for (const [title, change] of Object.entries(stopped)) {
			it(`starts ${title} only with its data`, async () => {
				assert.match((await replay(change)).action, /systemctl start/);
				const { action } = await replay(state => {
					change(state);
					loseData(state);
				});
				assert.match(action, /start no member without it/);
				assert.doesNotMatch(action, /systemctl (?:re)?start/);
			});
		}

		it('starts the kubelet of a new node, whose etcd has never run', async () => {
			const { action } = await replay(state => {
				stop(state, 'kubelet');
				end(state, ...pods);
				loseData(state);
				delete part(state, 'etcd').log;
			});
			assert.match(action, /^Start kubelet/);
		});

		for (const name of ['etcd', 'k3s'] as const) {
			it(`does not restart a running ${name}`, async () => {
				const { summary, action } = await replay(state => {
					makeService(state, name);
					found(part(state, name).unit).active = 'activating';
					disk(state, '/var/lib/etcd').availableBytes = 0;
				});
				assert.match(summary, /because the file system \/var\/lib\/etcd is full/);
				assert.doesNotMatch(action, /systemctl/);
			});
		}
	});

	describe('with independent faults', () => {
		it('keeps NOSPACE beside a stopped runtime', async () => {
			const { causes } = await replay((_, facts) => {
				for (const reply of facts.alarms.filter(each => 'answer' in each)) {
					reply.answer = [{ memberId: '252902638f78db76', alarm: 'NOSPACE' }];
				}
			}, 'runtime');
			assert.match(causes.map(({ because }) => because).join('\n'), /containerd is not running/);
			assert.match(causes.map(({ because }) => because).join('\n'), /quota|NOSPACE/);
		});

		for (const name of ['kubelet', 'etcd']) {
			it(`keeps two other members that are down beside ${name}`, async () => {
				const { causes, summary } = await replay((state, facts) => {
					silence(facts, 'cp1', 'cp2', ...(name === 'etcd' ? ['cp3'] : []));
					Reflect.deleteProperty(facts, 'linearizableReads');
					if (name === 'kubelet') stop(state, name);
					else end(state, name);
				});
				assert.ok(
					causes.some(({ cause }) => cause.startsWith('etcd/')),
					summary,
				);
				assert.ok(
					causes.some(({ because }) =>
						['something failed that Quorum could not identify', 'its unit is stopped'].includes(because),
					),
					summary,
				);
			});
		}

		it('names two faults of a host, the lowest layer first', async () => {
			const { causes } = await replay(state => {
				stop(state, 'containerd');
				end(state, ...pods);
				certificate(state, '/apiserver.crt').pair = 'differs';
			});
			assert.deepEqual(
				causes.map(({ because }) => because),
				['containerd is not running', 'the key of apiserver.crt does not match the certificate'],
			);
		});

		it('names an advertised address that no host has', async () => {
			const { summary } = await replay(state => (behindNat(state).outcome = 'timeout'));
			assert.match(summary, /because the host does not have the address 203.0.113.7 in --advertise-address/);
		});

		it('does not blame a NAT address for an API server that is down', async () => {
			const { summary } = await replay(state => {
				behindNat(state);
				end(state, 'kube-apiserver');
			});
			assert.match(summary, /because something failed that Quorum could not identify/);
		});
	});

	describe('that is healthy', () => {
		const variants: Record<string, (state: State) => unknown> = {
			'a NAT address': state => behindNat(state),
			'a NAT address and no anonymous access': state => (behindNat(state).outcome = 'denied'),
			'a read-only root': state =>
				Object.assign(disk(state, '/'), { folders: ['/'], isReadOnly: true, availableBytes: 0 }),
			'haproxy on another address': state => {
				part(state, 'kube-apiserver').flags['bind-address'] = '10.77.0.13';
				found(state.listeners.find(({ port }) => port === 6443)).address = '10.77.0.13';
				state.listeners.unshift({ address: '10.77.0.1', port: 6443, pid: 5, program: 'haproxy' });
			},
			'a huge disk for etcd': state =>
				Object.assign(disk(state, '/var/lib/etcd'), { totalBytes: 8000 * GiB, availableBytes: 400 * GiB }),
			'K3s and swap': state => {
				makeService(state, 'k3s');
				state.swaps = ['/swap.img'];
			},
			'an intermediate CA': state => {
				const client = certificate(state, '/apiserver-etcd-client.crt');
				client.signedBy = [];
				found(client.certificate).issuer = 'CN=intermediate';
			},
			'an external etcd': state => {
				state.components = state.components.filter(({ component }) => component !== 'etcd');
				state.files = state.files.filter(({ path }) => !path.endsWith('/etcd.yaml'));
				part(state, 'kube-apiserver').flags['etcd-servers'] = 'https://10.77.0.11:2379';
				delete state.etcdData;
			},
			'no control plane': makeWorker,
		};
		for (const [title, change] of Object.entries(variants)) {
			it(`has no finding with ${title}`, async () => assertQuiet(await replay(change)));
		}

		const boots: Record<string, (state: State) => void> = {
			'before systemd starts the kubelet': state => stop(state, 'kubelet'),
			'before the pods run': state => (found(part(state, 'kubelet').process).startedAt = state.now - 5000),
		};
		for (const [title, change] of Object.entries(boots)) {
			it(`has no cause after a boot, ${title}`, async () => {
				const { summary, causes, findings } = await replay((state, facts) => {
					hostsOnly(facts);
					state.bootedAt = state.now - minute / 2;
					end(state, ...pods);
					change(state);
				});
				assert.match(summary, /^Not ready yet after a recent start/);
				assert.deepEqual([causes, [...new Set(findings)]], [[], ['warning host/component-down']]);
			});
		}

		it('does not wait after a boot for a kubelet that is disabled', async () => {
			const { summary } = await replay(state => {
				state.bootedAt = state.now - minute / 2;
				stop(state, 'kubelet', { enabled: 'disabled' });
			});
			assert.match(summary, /because its unit is stopped/);
		});
	});
});

function behindNat(state: State): NonNullable<Component['health']> {
	const server = part(state, 'kube-apiserver');
	server.flags['advertise-address'] = '203.0.113.7';
	return Object.assign(found(server.health), { url: 'https://203.0.113.7:6443/readyz?verbose' });
}

describe('What the cluster and a log say about a host', () => {
	before(() => (recordings = readNodeRecordings()));

	it('does not blame a slow API server on the kubelet of another node', async () => {
		const { summary } = await replay(state => {
			const server = part(state, 'kube-apiserver');
			found(server.health).outcome = 'timeout';
			found(server.log).lines = [
				'E1226 15:27:01.000000       1 status.go:71] "Unhandled Error" err="Get \\"https://10.77.0.12:10250/containerLogs/a/b/c\\": dial tcp 10.77.0.12:10250: connect: connection refused"',
			];
		});
		assert.equal(
			summary,
			'The API server on cp3 is down because something failed that Quorum could not identify. The cluster is still serving requests.',
		);
	});

	it('names a file system without inodes while all components still run', async () => {
		const { summary } = await replay(state => (found(disk(state, '/var/lib/kubelet').inodes).available = 0));
		assert.equal(
			summary,
			'cp3 can fail at any time because the file system /var/lib/kubelet has no free inodes. The cluster is still serving requests.',
		);
	});

	describe('whose etcd has formed a cluster', () => {
		type Objects = { objects: { metadata: { name: string; creationTimestamp: string } }[] };
		function dateObjects(facts: Facts, time: number): void {
			for (const { objects } of [facts['nodes'], facts['namespaces']] as Objects[]) {
				objects.forEach(({ metadata }) => (metadata.creationTimestamp = new Date(time).toISOString()));
			}
		}

		function foundCluster(state: State, facts: Facts, verb = 'starting'): void {
			for (const name of Object.keys(facts).filter(each => Array.isArray(facts[each]))) {
				facts[name] = (facts[name] as Reply[]).filter(({ memberName = 'cp3' }) => memberName === 'cp3');
			}
			for (const listing of [facts['nodes'], facts['pods']] as Objects[]) {
				listing.objects = listing.objects.filter(({ metadata }) => !/cp[12]$/.test(metadata.name));
			}
			const [list] = facts['memberLists'] as { answer: { members: { id: string; name: string }[] } }[];
			const { answer } = found(list);
			answer.members = answer.members.filter(({ name }) => name === 'cp3');
			Object.assign(Object(facts.statuses[0]?.answer), { leaderId: answer.members[0]?.id });
			dateObjects(facts, state.now - 9 * minute);
			const etcd = part(state, 'etcd');
			etcd.flags = { ...etcd.flags, 'initial-cluster': 'cp3=https://10.77.0.13:2380', 'initial-cluster-state': 'new' };
			found(etcd.log).lines = [`{"level":"info","msg":"${verb} local member"}`];
			found(etcd.process).startedAt = state.now - 10 * minute;
			certificate(state, 'kubelet-client-current.pem').modifiedAt = state.now - day;
		}

		for (const areRead of [false, true]) {
			it(`does not reset the other nodes, which have the data, if they were ${areRead ? '' : 'not '}read`, async () => {
				const { causes, action } = await replay((state, facts) => {
					const { nodes, pods } = structuredClone(facts);
					const other = JSON.parse(JSON.stringify(facts.hosts[0]).replaceAll('cp3', 'cp2').replaceAll('0.13', '0.12'));
					other.state.etcdData.createdAt = state.now - day;
					end(other.state, 'etcd', 'kube-apiserver');
					foundCluster(state, facts);
					Object.assign(facts, { nodes, pods, hosts: [...facts.hosts, ...(areRead ? [other] : [])] });
					dateObjects(facts, state.now - 9 * minute);
				});
				assert.ok(causes.some(({ cause }) => cause === 'kubernetes/node-not-a-member'));
				assert.match(action, /quorum recover assess/);
				assert.doesNotMatch(action, /kubeadm reset|\bmv\b|delete node/);
			});
		}

		it('names the empty data directory of an older node, and changes nothing', async () => {
			const { summary, action } = await replay((state, facts) => foundCluster(state, facts));
			assert.match(summary, /missing on cp3 because etcd started with an empty data directory \/var\/lib\/etcd\./);
			assert.doesNotMatch(action, /systemctl|kubeadm|\brm\b/);
		});

		it('names it by the age of its folder and objects if the log no longer shows the start', async () => {
			const replayWith = (objectsAgeMs: number) =>
				replay((state, facts) => {
					foundCluster(state, facts, 'restarting');
					found(state.etcdData).createdAt = state.now - 10 * minute;
					dateObjects(facts, state.now - objectsAgeMs);
				});
			assert.match((await replayWith(9 * minute)).summary, /missing on cp3 because etcd started with an empty/);
			// A restore also creates the folder.
			assert.doesNotMatch((await replayWith(day)).findings.join(), /host\/data-new/);
		});

		const accepted: Record<string, (state: State, facts: Facts) => unknown> = {
			'restored data': (state, facts) => foundCluster(state, facts, 'restarting'),
			'a new node before the cluster has issued a certificate': (state, facts) => {
				foundCluster(state, facts);
				state.kubeconfigs.forEach(each => (each.clientCertificate = each.path));
			},
			'a new node with a certificate from this cluster': (state, facts) => {
				foundCluster(state, facts);
				certificate(state, 'kubelet-client-current.pem').modifiedAt = state.now - minute;
			},
			'a first node whose certificate is seconds older than its etcd': (state, facts) => {
				foundCluster(state, facts);
				certificate(state, 'kubelet-client-current.pem').modifiedAt = state.now - 10 * minute - 1300;
			},
			'a first node whose etcd started late': (state, facts) => {
				foundCluster(state, facts);
				state.kubeconfigs.forEach(each => (each.modifiedAt = state.now - 9 * minute));
			},
			'a cluster whose objects are older than this etcd': (state, facts) => {
				foundCluster(state, facts);
				dateObjects(facts, state.now - day);
			},
			'the only host that was read of three members': (state, facts) => {
				const whole = structuredClone(facts);
				foundCluster(state, facts);
				Object.assign(facts, whole, { hosts: facts.hosts });
				dateObjects(facts, state.now - 9 * minute);
			},
		};
		for (const [what, change] of Object.entries(accepted)) {
			it(`accepts ${what}`, async () => {
				const { findings, summary } = await replay(change);
				assert.doesNotMatch(`${summary} ${findings.join()}`, /empty data|host\/data-new/);
			});
		}
	});

	it('does not start a member without its database by putting its manifest back', async () => {
		const { action } = await replay(state => {
			state.etcdData = { path: '/var/lib/etcd', exists: true, walFiles: 0 };
			part(state, 'etcd').log ??= { source: '/var/log/pods/etcd/0.log', lines: [], previous: [] };
		}, 'manifest-moved');
		assert.match(action, /No database was found/);
		assert.doesNotMatch(action, /move it back/);
	});

	for (const error of ['permission denied', 'stale file handle']) {
		it(`warns of an empty start unless the host shows the database that etcd uses: ${error}`, async () => {
			const advise = async (call: string, isDataRead: boolean) => {
				const { action } = await replay((state, facts) => {
					end(state, 'etcd', 'kube-apiserver');
					silence(facts, 'cp3');
					const lines = [`panic: cannot access data directory: ${call}: ${error}`];
					Object.assign(found(part(state, 'etcd').log), { lines, writtenAt: state.now });
					if (!isDataRead) delete state.etcdData;
				});
				assert.match(action, /the user of etcd|Fix the error that it logs/);
				return action;
			};
			assert.match(await advise('open /var/lib/etcd/.touch', false), /starts without its data/);
			assert.match(await advise('mkdir default.etcd', true), /starts without its data/);
			assert.match(await advise('open /var/lib/etcd-new/.touch', true), /starts without its data/);
			assert.doesNotMatch(await advise('open /var/lib/etcd/.touch', true), /without its data/);
		});
	}

	it('looks for the data of a member with an empty folder before it is replaced', async () => {
		const { summary, action } = await replay((state, facts) => {
			end(state, 'etcd', 'kube-apiserver');
			silence(facts, 'cp3');
			const lines = ['panic: tocommit(3437) is out of range [lastIndex(0)]. Was the raft log corrupted?'];
			Object.assign(found(part(state, 'etcd').log), { lines, writtenAt: state.now });
		});
		assert.match(summary, /because etcd started without its former data in \/var\/lib\/etcd\./);
		assert.match(action, /^[^\n]*Look for the former data[^]*quorum member replace/);
	});

	describe('whose kubelet has logged that it is not accepted', () => {
		const logAt = (state: State, ago: number): void => {
			const lines = [4000, 2000, 0].map(
				before =>
					`${new Date(state.now - ago - before).toISOString()} cp3 kubelet[7]: E1226 10:00:00.000000 7 reflector.go:227] "Failed to watch" err="Get \\"https://10.77.0.13:6443/api/v1/nodes\\": x509: certificate signed by unknown authority"`,
			);
			part(state, 'kubelet').log = { source: 'journalctl', lines, previous: [] };
		};

		it('names the error while it goes on, and does not give it the rights of an administrator', async () => {
			const { summary, action } = await replay(state => logAt(state, 5000));
			assert.match(
				summary,
				/^The kubelet on cp3 is not working because .* does not trust the CA.* The cluster is still serving requests\./,
			);
			assert.doesNotMatch(action, /admin\.conf/);
		});

		it('accepts one from before the start of the API server', async () => {
			const result = await replay(state => {
				logAt(state, 15_000);
				found(part(state, 'kube-apiserver').process).startedAt = state.now - 10_000;
			});
			assertQuiet(result);
		});

		it('accepts an old one, also as the last line', async () => assertQuiet(await replay(state => logAt(state, day))));
	});

	it('does not blame a hanging etcd on certificate errors from before their renewal', async () => {
		const replayRenewed = (agoMs: number) =>
			replay((state, facts) => {
				const ts = new Date(state.now - 60 * minute).toISOString();
				const error = 'tls: failed to verify certificate: x509: certificate has expired or is not yet valid';
				const line = JSON.stringify({ level: 'warn', ts, msg: 'prober detected unhealthy status', error });
				Object.assign(found(part(state, 'etcd').log), { lines: Array(5).fill(`${ts} stderr F ${line}`), previous: [] });
				found(part(state, 'etcd').health).outcome = 'timeout';
				silence(facts, 'cp3');
				certificate(state, 'etcd/peer.crt').modifiedAt = state.now - agoMs;
			});
		assert.match((await replayRenewed(day)).summary, /expired/);
		assert.doesNotMatch((await replayRenewed(30 * minute)).summary, /expired/);
	});

	it('does not call a node healthy whose API server could not be queried', async () => {
		const { summary } = await replay((_state, facts, gaps) => {
			['apiServerHealth', 'nodes', 'pods'].forEach(name => Reflect.deleteProperty(facts, name));
			gaps['apiServerHealth'] = 'Access is denied.';
		});
		assert.equal(
			summary,
			'The API server could not be queried: Access is denied. etcd is serving reads: 3 of 3 members are healthy.',
		);
	});

	it('names the address that the peer certificate of a member lacks', async () => {
		const { summary } = await replay(state => {
			found(certificate(state, 'etcd/peer.crt').certificate).names = ['cp1', '10.77.0.11'];
			found(part(state, 'etcd').health).outcome = 'timeout';
		});
		assert.match(summary, /because etcd\/peer\.crt is not valid for 10\.77\.0\.13/);
	});

	it('names an empty serving certificate of the kubelet', async () => {
		const { summary, action } = await replay(state => {
			crashLoop(state, 'kubelet');
			delete certificate(state, 'kubelet.crt').certificate;
		});
		assert.match(summary, /because \/var\/lib\/kubelet\/pki\/kubelet\.crt contains no certificate/);
		assert.match(action, /kubelet\.key aside/);
	});

	it('names the error with which each run ends, also if other lines follow it', async () => {
		const run = (pid: number): string[] => [
			`E1226 10:00:00.000000 ${pid} kubelet.go:1893] "Failed to start a part" err="something new"`,
			`E1226 10:00:00.000001 ${pid} server.go:1281] "Failed to set rlimit on max file handles"`,
			`I1226 10:00:00.000002 ${pid} server.go:180] "Starting to listen"`,
		];
		const twice = await replay(state => crashLoop(state, 'kubelet', ...run(7), ...run(8)));
		assert.match(twice.summary, /exits with this error: Failed to start a part: something new/);
		const once = await replay(state => crashLoop(state, 'kubelet', ...run(7)));
		assert.doesNotMatch(once.summary, /exits with/);
	});

	it('names an error in the manifest of the API server while etcd still starts', async () => {
		const { summary } = await replay(state => {
			found(part(state, 'kubelet').process).startedAt = state.now - 10_000;
			found(part(state, 'etcd').health).outcome = 'failing';
			end(state, 'kube-apiserver');
			file(state, 'kube-apiserver.yaml').text += '\t- x\n';
		});
		assert.match(summary, /kube-apiserver\.yaml is not valid YAML/);
	});

	it('does not advise the diagnosis that is running', async () => {
		const { summary, action } = await replay(state =>
			crashLoop(
				state,
				'kubelet',
				'E1226 10:00:00.000000 7 run.go:72] "command failed" err="missing content for serving cert \\"x\\""',
			),
		);
		assert.match(summary, /is empty or damaged/);
		assert.doesNotMatch(action, /quorum diagnose/);
	});

	it('calls an API server that fails one check of etcd neither down nor healthy', async () => {
		const { causes, summary } = await replay(state => {
			Object.assign(found(part(state, 'kube-apiserver').health), { outcome: 'failing', detail: '[-]etcd failed' });
		});
		assert.deepEqual(causes, []);
		assert.match(
			summary,
			/^Error: kube-apiserver on cp3 is running, .*etcd failed\. A health check failed for an unknown reason: kube-apiserver on cp3/,
		);
	});

	it('calls a unit stopped if systemd had to kill it at its stop, but not if its start timed out', async () => {
		const causesAfter = async (last: string) => {
			const { causes } = await replay(state => {
				stop(state, 'kubelet');
				const kubelet = part(state, 'kubelet');
				const prefix = `${new Date(state.now).toISOString()} cp1`;
				Object.assign(found(kubelet.unit), { active: 'failed', result: 'timeout' });
				found(kubelet.log).lines = [
					`${prefix} kubelet[7]: E1226 15:25:01.000000       7 run.go:72] "command failed" err="no more work"`,
					`${prefix} systemd[1]: kubelet.service: Failed with result 'timeout'.`,
					`${prefix} systemd[1]: ${last} kubelet.service - kubelet.`,
				];
			});
			return causes.map(({ cause }) => cause);
		};
		assert.deepEqual(await causesAfter('Stopped'), ['host/service-stopped']);
		assert.deepEqual(await causesAfter('Failed to start'), ['host/component-fails']);
	});

	it('blames no other node whose API server is unready for a moment', async () => {
		const { causes } = await replay((state, facts) => {
			const other = structuredClone(state);
			Object.assign(found(part(other, 'kube-apiserver').health), { outcome: 'failing', detail: '[-]etcd failed' });
			facts.hosts.push({ name: 'cp2', destination: 'cp2', state: other });
			stop(state, 'kubelet');
		});
		assert.deepEqual(
			causes.map(({ cause }) => cause),
			['host/service-stopped'],
		);
	});

	it('drops the error of the previous run once the present one has completed its start', async () => {
		const causesAt = async (detail: string) => {
			const { causes } = await replay(state => {
				const server = part(state, 'kube-apiserver');
				const error = 'failed to listen on 0.0.0.0:6443: listen tcp 0.0.0.0:6443: bind: address already in use';
				const previous = [`E1226 15:25:01.000000       1 run.go:72] "command failed" err="${error}"`];
				state.now += minute;
				found(server.process).startedAt = state.now - 10_000;
				Object.assign(found(server.log), { lines: [], previous });
				Object.assign(found(server.health), { outcome: 'failing', detail });
			});
			return causes.map(({ cause }) => cause);
		};
		assert.deepEqual(await causesAt('[-]informer-sync failed'), ['host/component-fails']);
		assert.deepEqual(await causesAt('[-]etcd-readiness failed'), []);
	});

	it('names a fault of the host before leader changes of unknown cause', async () => {
		const { causes, summary } = await replay(() => undefined, 'file-missing-among-elections');
		assert.match(summary, /because \/etc\/kubernetes\/pki\/sa\.key does not exist/);
		assert.ok(causes.some(({ cause }) => cause === 'etcd/leader-unstable'));
	});

	it('drops the reason in an old log of a pod that works again', async () => {
		const { causes } = await replay((state, facts) => {
			const lines = [
				'E1226 15:25:01.000000       1 run.go:72] "command failed" err="tls: private key does not match public key"',
			];
			facts['podLogs'] = [
				{ namespace: 'kube-system', pod: 'kube-apiserver-cp3', container: 'kube-apiserver', previous: true, lines },
			];
			const { objects } = facts['pods'] as { objects: { metadata: { name: string }; status: object }[] };
			const waiting = { reason: 'CrashLoopBackOff' };
			found(objects.find(({ metadata }) => metadata.name === 'kube-apiserver-cp3')).status = {
				phase: 'Running',
				containerStatuses: [{ name: 'kube-apiserver', ready: false, restartCount: 3, state: { waiting } }],
			};
			assert.equal(part(state, 'kube-apiserver').health?.outcome, 'ok');
		});
		assert.deepEqual(causes, []);
	});
});

describe('A component of a host over time', () => {
	before(() => (recordings = readNodeRecordings()));

	/** Lines of a pod, each with its age in seconds. */
	const logged = (state: State, ...lines: readonly (readonly [number, string])[]): string[] =>
		lines.map(([ago, text]) => {
			const time = new Date(state.now - ago * 1000).toISOString();
			return `${time} stderr F ${text[0]}${time.slice(5, 10).replace('-', '')} ${time.slice(11, 23)}000       1 main.go:1] ${text.slice(2)}`;
		});
	const every = (seconds: number, from: number, to: number, text: string): [number, string][] =>
		Array.from({ length: (from - to) / seconds + 1 }, (_, index) => [from - index * seconds, text]);
	const setLog = (state: State, name: string, log: Partial<NonNullable<Component['log']>>): unknown =>
		Object.assign(found(part(state, name).log), { writtenAt: state.now, previous: [] }, log);
	const lease = (facts: Facts, name: string): { renewTime: string } =>
		found(
			(facts['leases'] as { objects: { metadata: { name: string }; spec: { renewTime: string } }[] }).objects.find(
				each => each.metadata.name === name,
			),
		).spec;

	describe('whose last run as the leader has failed', () => {
		const afterRun = (ageSeconds: number, ...end: readonly string[]): Promise<Result> =>
			replay(state => {
				const waits = 'I "Attempting to acquire leader lease..."';
				const before = ageSeconds + 20;
				const ending = [...end, 'E "leaderelection lost/stopped"'].map((text): [number, string] => [before, text]);
				const manager = part(state, 'kube-controller-manager');
				found(manager.process).startedAt = state.now - ageSeconds * 1000;
				setLog(state, manager.component, {
					previous: logged(state, [before + 15, waits], [before, 'I "Successfully acquired lease"'], ...ending),
					lines: logged(state, [ageSeconds, waits]),
				});
			});
		const error = 'E "Error building controllers" err="the service account private key file is from the moon"';

		it('quotes its error and names the flag while it waits for the lease again', async () => {
			const { summary, text } = await afterRun(50, error);
			assert.match(summary, /kube-controller-manager on cp3 keeps crashing because .* is from the moon/);
			assert.match(text, /kube-controller-manager\.yaml",\s*"line": (?!11\b)\d+/);
		});

		it('needs nothing after it has run much longer', async () => assertQuiet(await afterRun(600, error)));

		it('needs nothing if it only lost the lease in an outage', async () =>
			assertQuiet(await afterRun(50, 'E "Failed to renew lease" err="context deadline exceeded"')));
	});

	describe('that works after a restart', () => {
		const rejected = 'E "Failed to watch" err="failed to list *v1.Pod: Unauthorized"';
		/** The last run lasted from 150 s to 70 s ago, and the present one began 45 s ago. */
		const afterRenewal = (name: string, secondsAgo: number, lastLine: string, backOff: string): Promise<Result> =>
			replay(state => {
				const one = part(state, name);
				const kubeconfig = found(state.kubeconfigs.find(({ path }) => path === one.flags['kubeconfig']));
				kubeconfig.modifiedAt = state.now - secondsAgo * 1000;
				found(one.process).startedAt = state.now - 45_000;
				setLog(state, name, {
					attempt: 67,
					previous: logged(state, ...every(10, 150, 70, rejected), [70, lastLine]),
					lines: logged(state, [45, 'I "Attempting to acquire leader lease..."']),
				});
				const delay = `back-off ${backOff} restarting failed container=${name} pod=${name}-cp3_kube-system(d59e)`;
				setLog(state, 'kubelet', {
					lines: logged(state, [60, `E "Error syncing pod, skipping" err="CrashLoopBackOff: ${delay}"`]),
				});
			});
		const restarts = [
			['that the kubelet delayed', 'kube-scheduler', 'I "Requested to terminate, exiting"', '20s'],
			['that looks like a crash', 'kube-controller-manager', 'E "leaderelection lost/stopped"', '10s'],
		] as const;

		for (const [kind, name, lastLine, backOff] of restarts) {
			it(`${kind} needs nothing if the last run had the old kubeconfig`, async () =>
				assertQuiet(await afterRenewal(name, 100, lastLine, backOff)));

			it(`${kind} keeps crashing if the last run had the new kubeconfig`, async () => {
				const { summary } = await afterRenewal(name, 200, lastLine, backOff);
				assert.match(summary, new RegExp(`${name} on cp3 keeps crashing because .* credentials`));
			});
		}
	});

	it('names the cgroup driver if the kubelet keeps replacing a pod that passes its probe', async () => {
		const { summary, text } = await replay(state => {
			file(state, 'config.yaml').text = file(state, 'config.yaml').text.replace('cgroupfs', 'systemd');
			file(state, 'config.toml').text =
				'version = 2\n[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]\nruntime_type = "io.containerd.runc.v2"\n[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]\nSystemdCgroup = false\n';
			found(part(state, 'kube-scheduler').process).startedAt = state.now - 40_000;
			setLog(state, 'kube-scheduler', {
				previous: logged(
					state,
					[200, 'I "Starting Kubernetes Scheduler"'],
					[120, 'I "Requested to terminate, exiting"'],
				),
				lines: logged(state, [40, 'I "Starting Kubernetes Scheduler"']),
			});
			const backOff =
				'back-off 1m20s restarting failed container=kube-scheduler pod=kube-scheduler-cp3_kube-system(d59e)';
			setLog(state, 'kubelet', {
				lines: logged(state, [
					50,
					`E "Error syncing pod, skipping" err="CrashLoopBackOff: ${backOff}" pod="kube-system/kube-scheduler-cp3"`,
				]),
			});
		});
		assert.match(
			summary,
			/keeps crashing because line 5 of \/etc\/containerd\/config\.toml .*containerd uses cgroupfs/,
		);
		assert.match(text, /SystemdCgroup = true/);
	});

	describe('that logs a known error', () => {
		const noSpace = 'E "Failed to write checkpoint" err="write /var/lib/kubelet/checkpoint: no space left on device"';
		const withErrors = (from: number, to: number, text = noSpace): Promise<Result> =>
			replay(state =>
				setLog(state, 'kubelet', { lines: logged(state, ...every(10, from, to, text), [0, 'I "Idle"']) }),
			);

		it('is a cause while the error goes on, and restarts nothing', async () => {
			const { summary, action, findings } = await withErrors(60, 0);
			assert.match(summary, /The kubelet on cp3 keeps logging an error because .*(space|full)/);
			assert.doesNotMatch(action, /systemctl restart/);
			assert.deepEqual(findings, ['warning host/error-recurs']);
		});

		it('names a serving certificate that is missing, which the kubelet logs as information', async () => {
			const line =
				'I "http: TLS handshake error from 10.77.0.13:53480: no serving certificate available for the kubelet"';
			assert.match((await withErrors(60, 0, line)).summary, /because kubelet has no serving certificate/);
		});

		it('needs nothing once it has ended', async () => assertQuiet(await withErrors(400, 300)));

		it('needs nothing for the error of an application', async () =>
			assertQuiet(
				await withErrors(
					60,
					0,
					'E "Error syncing pod, skipping" err="open /data/x: no such file or directory" pod="shop/web-1"',
				),
			));
	});

	describe('that logs an unknown error about its lease', () => {
		const withLease = (isLost: boolean): Promise<Result> =>
			replay((state, facts) => {
				const error = 'E "Error initially creating lease lock" err="namespaces \\"control\\" not found"';
				setLog(state, 'kube-scheduler', { lines: logged(state, ...every(3, 60, 0, error)) });
				// It was renewed after the start of the pod. An older lease would show an outage that has just ended.
				if (isLost) lease(facts, 'kube-scheduler').renewTime = new Date(state.now - 50_000).toISOString();
			});

		it('is quoted if no instance holds the lease', async () => {
			const { summary, causes } = await withLease(true);
			assert.match(
				summary,
				/New pods are not scheduled because kube-scheduler keeps logging this error: .*"control" not found/,
			);
			assert.equal(causes.length, 1);
		});

		it('is a cause that can wait, with leads, while the lease is held', async () => {
			const { causes, findings, summary, text, action } = await withLease(false);
			assert.deepEqual([causes.length, findings], [1, ['warning host/error-recurs']]);
			assert.match(summary, /kube-scheduler keeps logging this error: .*"control" not found/);
			assert.deepEqual(
				[JSON.parse(text).causes[0].cause, JSON.parse(text).causes[0].impact],
				['host/error-recurs', 'load'],
			);
			assert.doesNotMatch(action, /kill|restart/i);
			assert.equal(JSON.parse(text).leads[0].kind, 'error');
		});
	});

	it('warns of a renewed kubeconfig that a working scheduler has not read', async () => {
		const { causes, findings } = await replay(
			state => (certificate(state, 'scheduler.conf').modifiedAt = state.now - 10 * minute),
		);
		assert.deepEqual([causes, findings], [[], ['warning host/restart-pending']]);
	});

	it('advises a restart after a renewal only for an error of the credentials', async () => {
		const afterRenewal = (error: string): Promise<Result> =>
			replay(state => {
				certificate(state, 'scheduler.conf').modifiedAt = state.now - 10 * minute;
				setLog(state, 'kube-scheduler', {
					lines: logged(state, ...every(5, 60, 0, `E "Failed to watch" err="${error}"`)),
				});
			});
		const rejected = await afterRenewal('failed to list *v1.Pod: Unauthorized');
		assert.match(
			rejected.summary,
			/is not working because kube-scheduler started before \S+scheduler\.conf was changed/,
		);
		const denied = await afterRenewal(
			'pods is forbidden: User \\"system:kube-scheduler\\" cannot list resource \\"pods\\"',
		);
		assert.match(denied.summary, /because the API server denies a request of kube-scheduler/);
	});

	it('names a probe whose page does not exist', async () => {
		const { summary } = await replay(state =>
			Object.assign(found(part(state, 'etcd').health), { outcome: 'error', detail: '404 page not found' }),
		);
		assert.match(summary, /etcd on cp3 is not ready because kubelet probes request a path that etcd does not have/);
	});

	it('does not say that it listens elsewhere than at the same address', async () => {
		const { summary } = await replay(state => {
			found(part(state, 'kube-scheduler').health).outcome = 'refused';
			setLog(state, 'kube-scheduler', { lines: [] });
		});
		assert.match(summary, /kube-scheduler on cp3 is down because something failed that Quorum could not identify/);
	});
});
