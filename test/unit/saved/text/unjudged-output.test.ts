import assert from 'node:assert/strict';
import { explainCopied } from '../../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { now } from '../../../support/facts.ts';

const nodes = [
	'$ kubectl get nodes',
	'NAME   STATUS   ROLES           AGE   VERSION',
	'cp-1   Ready    control-plane   9d    v1.36.3',
];

/** The lines that the report names as not judged; the first of `lines` is 1. */
async function namedLines(...lines: readonly string[]): Promise<number[]> {
	const text = [...nodes, ...lines].join('\n');
	const { uncheckedFiles = [] } = await explainCopied(text, 'paste', { settings: defaultSettings, targets: {}, now });
	return uncheckedFiles.map(reason => Number(/^paste:(\d+):/.exec(reason)?.[1]) - nodes.length);
}

/** A command, the columns after NAME, a sound row, and rows that can show a fault. */
const tables = [
	[
		'oc get mcp',
		'UPDATED|UPDATING|DEGRADED|MACHINECOUNT|READYMACHINECOUNT|DEGRADEDMACHINECOUNT',
		'True|False|False|3|3|0',
		...['True|False|True|3|3|0', 'False|True|False|3|3|0', 'True|False|False|3|2|0', 'True|False|False|3|3|1'],
	],
	['oc get clusterversion', 'AVAILABLE|STATUS', 'True|Cluster version is 4.19.2', 'False|Unable to apply 4.19.2'],
	['kubectl get widgets', 'OUTCOME|AGE', 'Succeeded|3d', 'Broken|3d', 'broken|3d', '<unknown>|3d'],
	['kubectl get widgets', 'LINKED|AGE', '10.0.0.7|3d', 'False|3d', 'True|3d'],
	['kubectl get providers', 'INSTALLED|STALLED|AGE', 'True|False|3d', 'False|False|3d', 'True|True|3d'],
	['kubectl get kafkas', 'READY|AGE', '3/3|3d', '2/3|3d', '|3d'],
	['kubectl get pdb', 'MIN AVAILABLE|MAX UNAVAILABLE|AGE', 'N/A|1|3d', 'N/A|<invalid>|3d'],
	['kubectl top nodes', 'CPU(cores)|MEMORY%', '210m|50%', '210m|103%', '<unknown>|<unknown>'],
	[
		'helm list',
		'REVISION|STATUS|CHART',
		'4|deployed|shop-1.2.0',
		'4|failed|shop-1.2.0',
		'4|pending-upgrade|shop-1.2.0',
	],
	['flux get ks', 'SUSPENDED|READY|MESSAGE', 'False|True|Applied revision: main', 'False|False|build failed'],
];

describe('output beside healthy nodes that no check reads', () => {
	it('is not named if it describes a role or its binding', async () => {
		const binding = ['Name:  reader', 'Labels:  <none>', 'Role:', '  Kind:  Role', '  Name:  reader'];
		assert.deepEqual(await namedLines('$ kubectl describe rolebinding reader', ...binding), []);
		assert.deepEqual(await namedLines('$ kubectl describe widget reader', ...binding.slice(0, 2)), [2]);
	});

	for (const [command, header = '', sound = '', ...faulty] of tables) {
		it(`is named unless each cell is harmless: ${command} with ${header}`, async () => {
			const lineOf = (cells: string) => cells.replace(/([^|]*)\|/g, (_all, cell: string) => cell.padEnd(24));
			const named = (row: string) => namedLines(`$ ${command}`, lineOf(`NAME|${header}`), lineOf(`one|${row}`));
			assert.deepEqual(await named(sound), []);
			for (const row of faulty) {
				assert.deepEqual(await named(row), [2], row);
			}
		});
	}

	it('is named if its columns are separated by tabs', async () => {
		const helm = (state: string) => namedLines('$ helm list', 'NAME\tREVISION\tSTATUS', `shop\t4       \t${state}`);
		assert.deepEqual([await helm('deployed'), await helm('failed')], [[], [2]]);
	});

	it('has the cause that it has alone, with its line', async () => {
		for (const lines of [
			['$ kubectl rollout status deploy/web', 'error: deployment "web" exceeded its progress deadline'],
			['$ kubectl exec web-1 -- true', 'command terminated with exit code 137'],
			['$ etcdctl member list', 'Error: the request was dropped'],
		]) {
			const options = { settings: defaultSettings, targets: {}, now };
			const alone = await explainCopied(lines.join('\n'), 'paste', options);
			const { causes = [] } = await explainCopied([...nodes, ...lines].join('\n'), 'paste', options);
			assert.deepEqual(
				causes.map(({ because, location }) => [because, location?.line]),
				[[alone.causes?.[0]?.because, nodes.length + 2]],
			);
		}
	});

	it('is named if it reports a failure', async () => {
		for (const lines of [
			['$ ceph -s', '    health: HEALTH_ERR'],
			['$ cilium status', 'Cilium:   1 errors'],
			['$ curl -I https://shop.example.com', 'HTTP/2 503'],
			['$ systemctl status haproxy', '   Active: failed (Result: exit-code)'],
		]) {
			assert.deepEqual(await namedLines(...lines), [2], lines.join('\n'));
		}
	});

	it('is not named for a typo, a missing permission, the trace of a script, or a command that worked later', async () => {
		for (const lines of [
			['$ kubectl get pdos', 'error: the server doesn\'t have a resource type "pdos"'],
			['$ kubectl get pv', 'Error from server (Forbidden): User "reader" cannot list resource "persistentvolumes"'],
			['+ kubectl exec agent-1 -- report', 'command terminated with exit code 1'],
			['$ helm test shop', 'Error: timed out', '$ helm test shop', 'Phase: Succeeded'],
		]) {
			assert.deepEqual(await namedLines(...lines), [], lines.join('\n'));
		}
	});

	it('is named if it is an object with a condition or a state that is not sound', async () => {
		const named = (status: string) =>
			namedLines(
				'',
				'apiVersion: example.com/v1',
				'kind: Widget',
				'metadata: { name: a, uid: u }',
				`status: ${status}`,
			);
		for (const [status, lines] of [
			['{ conditions: [{ type: NodeDegraded, status: "True" }] }', [2]],
			['{ conditions: [{ type: NodeDegraded, status: "False" }] }', []],
			['{ health: { status: Missing } }', [2]],
			['{ state: Broken }', [2]],
			['{ phase: Running }', []],
		] as const) {
			assert.deepEqual(await named(status), lines, status);
		}
	});
});
