import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { events, machine, objects } from '../fixtures/transcripts/objects.ts';
import { assertDescribed, flatten, readOutput } from '../support/compare-transcript.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';

const kinds = [...new Set(objects.map(({ kind }) => kind.toLowerCase()))].filter(
	kind => !/^(?:lease|namespace)$/.test(kind),
);
const withTables = kinds.filter(kind => !/^(?:endpointslice|networkpolicy|limitrange|poddisruptionbudget)$/.test(kind));

/** The API has no such field or leaves it out, or the text shows it less exactly. An autoscaler has its TARGETS as a message. */
const inexact = /\/uid$|Timestamp$|\/renewTime$|\/printed\/|^HorizontalPodAutoscaler.*\/message$/;

// To renew the fixtures, set QUORUM_RECORD_TRANSCRIPTS to test/fixtures/transcripts. QUORUM_KUBECTL names another kubectl.
describe('the output of a real kubectl @release', function () {
	this.timeout(240_000);
	let server: KubeApiServer;
	let kubectl: (command: string) => Promise<string>;
	let stored: Map<string, unknown>;

	async function record(name: string, commands: readonly string[]): Promise<string> {
		let text = '';
		for (const command of commands) {
			text += `$ kubectl ${command}\n${await kubectl(command)}`;
		}
		const folder = process.env['QUORUM_RECORD_TRANSCRIPTS'];
		if (folder) {
			const minor = /v(\d+\.\d+)/.exec(await kubectl('version --client'))?.[1];
			writeFileSync(join(folder, `${name}-${minor}.txt`), text);
		}
		return text;
	}

	function assertNothingInvented(text: string): void {
		const read = readOutput(text).objects.filter(({ object }) => object.kind !== 'Event');
		const wrong = read
			.flatMap(({ object }) => flatten(object, `${object.kind}/${object.metadata.name}`))
			.filter(([path, value]) => !inexact.test(path) && value !== (stored.get(path) ?? (value === 0 ? 0 : undefined)));
		assert.deepEqual(wrong, []);
	}

	before(async () => {
		const file = process.env['QUORUM_KUBECTL'] ?? (await ensureKubernetes('kubectl')).file;
		server = await startKubeApiServer();
		const env = { KUBECONFIG: server.kubeconfig(), HOME: server.dir, TZ: 'Asia/Kolkata' };
		kubectl = async command => (await promisify(execFile)(file, command.split(' '), { env, timeout: 60_000 })).stdout;
		const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
		await server.create({
			apiVersion: 'apiextensions.k8s.io/v1',
			kind: 'CustomResourceDefinition',
			metadata: { name: 'machines.cluster.x-k8s.io' },
			spec: {
				group: 'cluster.x-k8s.io',
				scope: 'Namespaced',
				names: { kind: 'Machine', plural: 'machines' },
				versions: [{ name: 'v1beta2', served: true, storage: true, schema, subresources: { status: {} } }],
			},
		});
		await kubectl('wait --for=condition=Established crd/machines.cluster.x-k8s.io');
		for (const object of [...objects, machine]) {
			await server.create(object);
		}
		const { items } = JSON.parse(await kubectl(`get ${kinds.join()},ns,leases,machines -A -o json`));
		stored = new Map(items.flatMap(item => flatten(item, `${item.kind}/${item.metadata.name}`)));
		const ago = (minutes: number) => new Date(Date.now() - minutes * 60_000).toISOString();
		for (const [index, { pod, source, ...event }] of events.entries()) {
			await server.create({
				apiVersion: 'v1',
				kind: 'Event',
				metadata: { name: `event-${index}`, namespace: 'shop' },
				involvedObject: {
					kind: 'Pod',
					namespace: 'shop',
					name: pod,
					uid: String(stored.get(`Pod/${pod}/metadata/uid`)),
				},
				type: 'Warning',
				source: { component: source },
				firstTimestamp: ago(20),
				lastTimestamp: ago(5 - index),
				...event,
			});
		}
	});
	after(() => server?.close());

	it('is read from describe as the API gives it', async () => {
		const text = await record('describe', [
			'describe namespace shop',
			`describe ${kinds.join()},machine -n shop --show-events`,
		]);
		assertDescribed(text);
		assertNothingInvented(text);
	});

	it('is read from tables as the API gives it', async () => {
		const text = await record('get', [
			`get ${withTables.join()} -n shop -o wide --show-labels`,
			'get all -A',
			'get events -n shop',
		]);
		const read = readOutput(text);
		for (const kind of withTables) {
			assert.ok(
				read.objects.some(({ object }) => object.kind.toLowerCase() === kind),
				kind,
			);
			assert.ok(
				read.listings.some(listing => listing.kind.toLowerCase() === kind),
				kind,
			);
		}
		assert.deepEqual(read.logs, []);
		assertNothingInvented(text);
	});
});
