import assert from 'node:assert/strict';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellCommand } from '../../src/base/shell/shell-command.ts';
import { fieldOf, itemsOf, textOf, type KubeObject } from '../../src/model/kubernetes.ts';
import { lockNames } from '../../src/operations/lock-names.ts';
import { compactPlan } from '../../src/operations/maintenance/compact.ts';
import { readClusterState } from '../../src/operations/run/cluster-state.ts';
import { lockCluster } from '../../src/operations/run/plan-lock.ts';
import { quorum } from '../support/command-line.ts';
import { startShop, type Shop } from '../support/kube-shop.ts';
import { backupBytes } from '../support/kubernetes-backup.ts';

const kinds = 'sa,secret,cm,role,rolebinding,pvc,sts,deploy,svc,pdb,netpol,job,cronjob,quota,limits,db,ep,pod';
const password = 'generated-Pa55word';

/** What the cluster assigns to each new object, or its controllers write. */
const assigned = new Set([
	...['uid', 'resourceVersion', 'creationTimestamp', 'generation', 'managedFields'],
	...[
		'kubernetes.io/service-account.uid',
		'pv.kubernetes.io/bound-by-controller',
		'token',
		'deployment.kubernetes.io/revision',
	],
]);

/** The fields of the objects that users and operators created, by label. */
function fieldsOf(objects: readonly KubeObject[]) {
	const isOwn = ({ kind, metadata: { name } }: KubeObject) =>
		(kind !== 'Pod' && kind !== 'Endpoints') || name === 'tools' || name === 'billing';
	const strip = (value: unknown): unknown =>
		typeof value === 'object' && value !== null && !Array.isArray(value)
			? Object.fromEntries(
					Object.entries(value).flatMap(([key, each]) => (assigned.has(key) ? [] : [[key, strip(each)]])),
				)
			: Array.isArray(value)
				? value.map(strip)
				: value;
	return Object.fromEntries(
		objects.filter(isOwn).map(object => {
			const copy = Object(strip(object));
			// The API server notes the last use of a token in a label.
			if (object.metadata.name === 'ci-token') delete copy.metadata.labels;
			if (object.kind !== 'Database') delete copy.status;
			if (object.kind === 'Service' && ['web', 'billing'].includes(object.metadata.name)) {
				delete copy.spec.clusterIP;
				delete copy.spec.clusterIPs;
			}
			return [`${object.kind}/${object.metadata.name}`, copy];
		}),
	);
}

describe('undelete with a real API server, controller manager and Helm', function () {
	this.timeout(240_000);
	let shop: Shop;
	let snapshot = '';
	let expected: ReturnType<typeof fieldsOf> = {};
	const state = () => join(shop.server.dir, 'state');
	const run = (...words: string[]) => quorum(words, { XDG_STATE_HOME: state(), KUBECONFIG: shop.kubeconfig });
	let approved: string[] = [];
	const apply = (file: string, ...words: string[]) => run('undelete', file, ...words, '--apply', ...approved);
	const exists = async (what: string) =>
		(await shop.sh(`kubectl -n shop get ${what} --ignore-not-found -o name`)) !== '';

	before(async () => {
		shop = await startShop();
		await shop.install();
		approved = ['--unlock', '--yes', '--cluster', (await shop.sh('kubectl config current-context')).trim()];
		const [database] = await shop.objects('db');
		const owner = { apiVersion: 'lab.example/v1', kind: 'Database', name: 'orders', controller: true };
		const metadata = {
			name: 'orders',
			namespace: 'shop',
			ownerReferences: [{ ...owner, uid: database?.metadata.uid }],
		};
		await shop.server.create({ apiVersion: 'v1', kind: 'Secret', metadata, stringData: { password } });
		const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
		await shop.server.create({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec });
		await shop.provision('orders');
		await shop.sh(`
			kubectl -n shop create role Auditor --verb=get --resource=pods
			kubectl -n shop debug tools --image=debugger:1 --profile=general
			kubectl -n shop create rolebinding revoked --clusterrole=admin --user=former
			kubectl -n shop create deployment retired --image=app:1
			kubectl -n shop delete rolebinding/revoked deployment/retired`);
		await shop.until('jsonpath={.data.token}', 'secret/ci-token');

		expected = fieldsOf(await shop.objects(kinds));
		delete expected['Job/reset-schema'];
		delete expected['Pod/tools'].spec.ephemeralContainers;
		await shop.sh('kubectl delete namespace shop');
		snapshot = await shop.snapshot('first.db');
	});
	after(() => shop?.close());

	/** Equal in every field, on the old volumes, with a token that works, and Helm can upgrade. */
	async function assertRestored(tag: string, wanted: object): Promise<void> {
		await shop.until('jsonpath={.status.phase}=Bound', 'pvc', '--all');
		await shop.until('jsonpath={.data.token}', 'secret/ci-token');
		await shop.until('jsonpath={.status.observedGeneration}', 'deployment/web');
		assert.deepEqual(fieldsOf(await shop.objects(kinds)), wanted);
		assert.equal(await shop.sh('kubectl get pv payroll -o jsonpath={.status.phase}'), 'Available');
		const token = '$(kubectl -n shop get secret ci-token -o jsonpath={.data.token} | base64 -d)';
		assert.match(await shop.sh(`kubectl --token "${token}" auth whoami`), /serviceaccount:shop:ci/);
		await shop.sh(`helm upgrade web ./web -n shop --set image.tag=${tag}`);
		assert.equal(await shop.sh('kubectl -n shop get deploy web -o jsonpath={..image}'), `nginx:${tag}`);
	}

	it('changes nothing without --unlock, in a dry run, or in another cluster without its own confirmation', async () => {
		const locked = await run('undelete', snapshot, '--namespace', 'shop', '--apply', ...approved.slice(1));
		assert.equal(locked.code, 2, locked.stderr);
		assert.match(locked.stderr, /read-only/);
		assert.match(
			locked.stdout,
			/Left out \(deleted before its namespace.*RoleBinding\/shop\/revoked, Deployment\/shop\/retired/,
		);
		assert.match(locked.stdout, /Left out \(finished, and would run again\): Job\/shop\/reset-schema/);
		assert.match(
			locked.stdout,
			/^\d+\. Patch PersistentVolume\/uploads: free it for PersistentVolumeClaim\/shop\/uploads$/m,
		);
		const runbook = await apply(snapshot, '--namespace', 'shop', '--dry-run');
		assert.equal(runbook.code, 0);
		const words = /quorum (undelete \S+ StatefulSet .*) \| kubectl/.exec(runbook.stdout)?.[1]?.split(' ') ?? [];
		assert.deepEqual((await run(...words)).stdout.match(/^kind: .*/gm), ['kind: StatefulSet']);

		const foreign = join(shop.server.dir, 'foreign.db');
		writeFileSync(foreign, backupBytes);
		const refused = await apply(foreign, '--namespace', 'shop-system');
		assert.equal(refused.code, 2);
		assert.match(refused.stderr, /cluster of the backup.*--other-cluster/s);
		await shop.sh(`kubectl create clusterrole new --verb=get,create --resource=namespaces
			for role in new view; do kubectl create clusterrolebinding dev-$role --clusterrole=$role --user=dev; done`);
		const limited = await run(
			...['undelete', foreign, '--namespace', 'shop-system', '--exclude', 'secret', '--apply', '--other-cluster'],
			...['--kubeconfig', shop.server.kubeconfig({ user: 'dev' }), '--unlock', '--yes', '--cluster', 'dev'],
		);
		assert.match(limited.stderr, /ConfigMap\/shop-system\/billing: You do not have the permission to create it/);
		assert.equal(await exists('namespace shop shop-system'), false);
		assert.equal((await shop.sh('kubectl get pv uploads -o jsonpath={.spec.claimRef.uid}')) === '', false);
		const confirmed = await apply(foreign, 'namespace', 'shop-system', '--other-cluster');
		assert.equal(confirmed.code, 0, confirmed.stderr);
		assert.equal(await exists('namespace shop-system'), true);
	});

	it('is refused while a plan at etcd of the same cluster runs', async () => {
		const { endpoints, tls } = shop.server.etcd;
		const connection = { name: '', endpoints, ...(tls && { caFile: tls.ca, certFile: tls.cert, keyFile: tls.key }) };
		const plan = compactPlan(await readClusterState(connection, {}, 20_000, AbortSignal.timeout(60_000)));
		const release = await lockCluster(join(state(), 'quorum'), lockNames(plan), plan.id);
		const { code, stderr } = await apply(snapshot, '--namespace', 'shop').finally(release);
		assert.deepEqual([code, await exists('namespace shop')], [2, false]);
		assert.ok(stderr.includes(`Plan ${plan.id} is already running`), stderr);
	});

	it('restores the namespace after an interruption, and keeps Secrets out of all it writes', async () => {
		// Rejects the generated Secret, and quotes its values.
		const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }];
		const validations = [
			{ expression: "object.metadata.name != 'orders'", messageExpression: "'found ' + object.data.password" },
		];
		const admission = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'deny' } };
		const policy = {
			...admission,
			kind: 'ValidatingAdmissionPolicy',
			spec: { matchConstraints: { resourceRules }, validations },
		};
		const binding = {
			...admission,
			kind: 'ValidatingAdmissionPolicyBinding',
			spec: { policyName: 'deny', validationActions: ['Deny'] },
		};
		const probe = 'kubectl create secret generic orders --from-literal=password=x --dry-run=server';
		await shop.sh(`${shellCommand(['echo', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [policy, binding] })])} > deny.json
			kubectl create -f deny.json; while ${probe}; do sleep 0.2; done`);
		const stopped = await apply(snapshot, '--namespace', 'shop');
		assert.equal(stopped.code, 1, stopped.stderr);
		assert.match(stopped.stderr, /Stopped at step "Create Secret\/shop\/orders".*ValidatingAdmissionPolicy 'deny'/);
		assert.equal(await exists('statefulset db'), false);

		const rejected = await apply(snapshot, '--namespace', 'shop');
		assert.equal(rejected.code, 2, rejected.stderr);
		assert.match(rejected.stderr, /dry run failed.*: --exclude Secret\/shop\/orders\nNo changes/);
		const rest = await apply(snapshot, '--namespace', 'shop', '--exclude', 'Secret/shop/orders', '--dry-run');
		assert.match(
			rest.stdout,
			/accepts \d\d of \d\d objects in a dry run.*Left out \(excluded\): Secret\/shop\/orders/s,
		);

		await shop.sh(`kubectl delete -f deny.json; until ${probe}; do sleep 0.2; done`);
		const resumed = await run(...(/To continue, run: quorum (.*)/.exec(stopped.stderr)?.[1]?.split(' ') ?? []));
		assert.equal(resumed.code, 0, resumed.stderr);
		const files = globSync(join(state(), '**', 'plans', '*')).map(file => readFileSync(file, 'utf8'));
		assert.ok(files.some(text => text.includes('"kind":"end"')));
		const written = [
			...files,
			...[stopped, rejected, rest, resumed].flatMap(({ stdout, stderr }) => [stdout, stderr]),
		].join();
		for (const value of [password, 'sample-value']) {
			assert.ok(!written.includes(value) && !written.includes(btoa(value)), value);
		}

		const managers = (objects: readonly KubeObject[]) =>
			objects.flatMap(each => itemsOf(each, 'metadata', 'managedFields').map(entry => textOf(entry, 'manager')));
		assert.ok(!managers(await shop.objects(kinds)).includes('quorum-undelete'));
		assert.equal(fieldOf(expected['Database/orders'], 'spec', 'systemId'), 7312345678901234567n);
		await assertRestored('3', expected);
	});

	it('replaces no object, and offers the earlier one', async () => {
		await shop.sh(
			'kubectl -n shop delete secret api; kubectl -n shop create secret generic api --from-literal=key=new',
		);
		const later = await shop.snapshot('later.db');
		const again = await apply(later, '--namespace', 'shop');
		assert.equal(again.code, 0, again.stderr);
		assert.match(again.stderr, /exists, and is not replaced.*Secret\/shop\/api.*Nothing to restore/s);
		assert.equal(await shop.sh('kubectl -n shop get secret api -o jsonpath={.data.key}'), btoa('new'));
		const earlier = await run('undelete', later, 'secret', 'shop/api', '--reveal');
		assert.match(earlier.stdout, new RegExp(`^# It was created again.*key: ${btoa('sample-value')}`, 'ms'));
	});

	it('prints no command that takes a volume from a claim that exists', async () => {
		const file = join(shop.server.dir, 'later.db');
		const [, at = ''] = /--at (\d+)/.exec((await run('undelete', file, '--namespace', 'default')).stderr) ?? [];
		const { stderr } = await run('undelete', file, 'pvc', 'shop/uploads', '--at', at);
		assert.match(stderr, /patch of its volume fails and changes nothing/);
		await assert.rejects(shop.sh(/^kubectl patch pv uploads .*/m.exec(stderr)?.[0] ?? ''), /rejected/);
		assert.notEqual(await shop.sh('kubectl get pv uploads -o jsonpath={.spec.claimRef.uid}'), '');
	});

	it('sets the owners that a stopped plan has not set, if it is run again', async () => {
		await shop.sh(`kubectl create namespace lab; kubectl -n lab create configmap owner
			kubectl -n lab wait --for=create configmap/kube-root-ca.crt`);
		const uid = () => shop.sh('kubectl -n lab get configmap owner -o jsonpath={.metadata.uid}');
		const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid: await uid() }];
		for (const name of ['first', 'second']) {
			await shop.server.create({
				apiVersion: 'v1',
				kind: 'ConfigMap',
				metadata: { name, namespace: 'lab', ownerReferences },
			});
		}
		// Each object passes the dry run, but the last one exceeds the quota.
		await shop.sh(`kubectl -n lab delete configmap first second owner
			kubectl -n lab create quota few --hard=configmaps=3
			kubectl -n lab wait --for=jsonpath={.status.used.configmaps}=1 quota/few`);
		const file = await shop.snapshot('lab.db');
		assert.match((await apply(file, '--namespace', 'lab')).stderr, /Stopped at step "Create ConfigMap\/lab\/second"/);
		const { code, stderr } = await apply(file, '--namespace', 'lab', '--exclude', 'cm/lab/second');
		assert.equal(code, 0, stderr);
		assert.equal(
			await shop.sh('kubectl -n lab get configmap first -o jsonpath={..ownerReferences[0].uid}'),
			await uid(),
		);
	});

	it('restores a definition, and then its object', async () => {
		const size = { type: 'integer', default: 1 };
		const versions = [
			{
				name: 'v1',
				served: true,
				storage: true,
				schema: { openAPIV3Schema: { type: 'object', properties: { size } } },
			},
		];
		const spec = { group: 'lab.example', scope: 'Cluster', names: { plural: 'pools', kind: 'Pool' }, versions };
		await shop.server.create({
			apiVersion: 'apiextensions.k8s.io/v1',
			kind: 'CustomResourceDefinition',
			metadata: { name: 'pools.lab.example' },
			spec,
		});
		await shop.until('condition=Established', 'crd/pools.lab.example');
		await shop.server.create({ apiVersion: 'lab.example/v1', kind: 'Pool', metadata: { name: 'main' }, size: 7 });
		await shop.sh('kubectl delete crd pools.lab.example');
		const file = await shop.snapshot('pools.db');
		assert.match((await run('history', file, 'pool', 'main')).stdout, /created.*\n.*deleted/);
		const named = await run('undelete', file, 'crd', 'pools.lab.example');
		const advised = /--definition \S+/.exec(named.stderr)?.[0].split(' ') ?? [];
		const { stdout } = await run('undelete', file, ...advised, '--yaml');
		assert.deepEqual(stdout.match(/^kind: .*/gm), ['kind: CustomResourceDefinition', 'kind: Pool']);
		const apiVersion = 'client.authentication.k8s.io/v1beta1';
		const credential = JSON.stringify({ apiVersion, kind: 'ExecCredential', status: { token: 'admin-token' } });
		const [plugin, kubeconfig] = [join(shop.server.dir, 'plugin.sh'), join(shop.server.dir, 'plugin.kubeconfig')];
		writeFileSync(plugin, `echo run >> "$0.log"; echo '${credential}'`);
		await shop.sh(`cp $KUBECONFIG ${kubeconfig}; export KUBECONFIG=${kubeconfig}; kubectl config unset users.admin.token
			kubectl config set-credentials admin --exec-command=sh --exec-arg=${plugin} --exec-api-version=${apiVersion}`);
		const { code, stderr } = await apply(file, 'pool', 'main', '--kubeconfig', kubeconfig);
		assert.equal(code, 0, stderr);
		assert.equal(readFileSync(`${plugin}.log`, 'utf8'), 'run\nrun\n', 'once to plan, and once for all steps');
		const [definition] = await shop.objects('crd --field-selector metadata.name=pools.lab.example');
		assert.deepEqual(fieldOf(definition, 'spec', 'versions'), versions);
		assert.equal(JSON.parse((await shop.server.request('GET', '/apis/lab.example/v1/pools/main')).body).size, 7);
	});

	it('prints YAML and commands that restore the namespace, its definition and a deleted volume', async () => {
		const versions = [
			{ op: 'replace', path: '/spec/versions/0/served', value: false },
			{ op: 'replace', path: '/spec/versions/0/storage', value: false },
			{ op: 'replace', path: '/spec/versions/1/storage', value: true },
		];
		await shop.sh(`kubectl patch crd databases.lab.example --type=json -p '${JSON.stringify(versions)}'`);
		const wanted = fieldsOf(await shop.objects(kinds));
		for (const label of ['Secret/orders', 'PersistentVolumeClaim/orders']) {
			delete wanted[label].metadata.ownerReferences;
		}
		await shop.sh('kubectl delete namespace shop; kubectl delete crd/databases.lab.example pv/uploads');
		const second = await shop.snapshot('second.db');
		assert.doesNotMatch((await run('undelete', second, '--yaml')).stdout, /^kind: APIService/m);
		const { stdout } = await run('undelete', second, '--namespace', 'shop', '--yaml', '--reveal');
		writeFileSync(join(shop.server.dir, 'FILE'), stdout);
		const [, commands = ''] =
			/^# Save the YAML as FILE.*first apply fails.*\n((?:# (?:kubectl|echo) .*\n)+)/.exec(stdout) ?? [];
		await shop.sh(commands.replace(/^# /gm, '').replace('-f FILE', '-f FILE || true'));
		await assertRestored('4', wanted);
	});
});
