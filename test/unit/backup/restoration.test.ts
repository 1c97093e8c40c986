import assert from 'node:assert/strict';
import { parseAllDocuments } from 'yaml';
import { volumeOfClaim } from '../../../src/backup/claim-volume.ts';
import { manifestsOf } from '../../../src/backup/node/manifests.ts';
import { historyOf as versionsOf } from '../../../src/backup/node/object-history.ts';
import { hintsOf } from '../../../src/backup/node/undelete-hints.ts';
import { findDeletions, type Wanted } from '../../../src/backup/node/undelete.ts';
import { keyParser } from '../../../src/backup/registry-key.ts';
import { RevisionTimes } from '../../../src/backup/revision-times.ts';
import { stillDeleting } from '../../../src/backup/still-deleting.ts';
import type { KubeObject } from '../../../src/model/kubernetes.ts';
import type { KeptHistory } from '../../../src/storage/format/kept-history.ts';

/** A value under a key below `/registry/`, or its deletion. */
type Write = readonly [key: string, value?: object | string];

/** A double of a file, for histories that take a cluster minutes or another version. The first write has revision 1; those before `oldest` are in free pages. */
function historyOf(writes: readonly Write[], oldest: number): KeptHistory {
	const all = writes.map(([key, value], at) => ({
		key: `/registry/${key}`,
		value,
		main: at + 1,
		sub: 0,
		isTombstone: !value,
	}));
	const changes = (key: string) => all.filter(each => each.key === key).reverse();
	const createdAt = (key: string, revision: number) => {
		const own = changes(key).filter(({ main }) => main <= revision);
		return own.find((_, at) => own[at + 1]?.isTombstone ?? true)?.main;
	};
	const read = (key: string, { main }: { readonly main: number }) => {
		const { value } = all[main - 1] ?? {};
		return {
			value: Buffer.from(typeof value === 'string' ? value : JSON.stringify(value)),
			createRevision: createdAt(key, main),
			modRevision: main,
		};
	};
	const names = [...new Set(all.map(({ key }) => key))].sort();
	return {
		...{ oldest, newest: all.length, changesWithFreed: changes, read },
		changes: (key: string) => changes(key).filter(({ main }) => main >= oldest),
		range: (prefix: string) => names.filter(name => name.startsWith(prefix)),
		at(key: string, revision: number) {
			const change = changes(key).find(({ main }) => main <= revision);
			return change?.value && read(key, change);
		},
	} as unknown as KeptHistory;
}

function put(key: string, fields: object = {}, metadata: object = {}): Write {
	const { builtIn, name, namespace } = keyParser('')(key);
	return [key, { ...builtIn, metadata: { name, namespace, uid: `uid-${name}`, ...metadata }, ...fields }];
}

const terminating = { deletionTimestamp: '2026-12-17T18:00:00Z' };
const gone = (...writes: readonly Write[]) => writes.map(([key]): Write => [key]);
const deleted = (...writes: readonly Write[]) => [...writes, ...gone(...writes)];

/** The namespace `n` is deleted with `content`, after the writes `before`. */
function deletion(content: readonly Write[], before: readonly Write[] = [], during: readonly Write[] = []): Write[] {
	const namespace = put('namespaces/n');
	return [
		namespace,
		...content,
		...before,
		put('namespaces/n', {}, terminating),
		...during,
		...gone(...content, namespace),
	];
}

function backupOf(writes: readonly Write[], oldest = 1) {
	const [history, root] = [historyOf(writes, oldest), '/registry/'];
	const times = new RevisionTimes(history, root);
	return {
		path: 'db',
		url: new URL('file:///db'),
		history,
		root,
		times,
		damages: [],
		notes: [],
		close: () => undefined,
	};
}

async function undelete(writes: readonly Write[], wanted: Partial<Wanted> = {}, oldest = 1) {
	const backup = backupOf(writes, oldest);
	const deletions = await findDeletions(backup, { all: false, ...wanted }, new AbortController().signal);
	const { yaml, warnings, instructions } = manifestsOf(deletions, true);
	const objects = parseAllDocuments(yaml).map(document => document.toJS());
	const labels = objects.map(({ kind, metadata }) => `${kind}/${metadata.name}`);
	return {
		labels,
		of: (label: string) => objects[labels.indexOf(label)],
		inDialog: hintsOf(deletions, false).join('\n'),
		said: [...warnings, ...hintsOf(deletions), ...instructions].join('\n'),
	};
}

const binding = (name: string, kind: string, subject: string) =>
	put(`rolebindings/n/${name}`, {
		roleRef: { kind: 'ClusterRole', name: 'admin' },
		subjects: [{ kind, name: subject }],
	});

function definition(versions: readonly object[], conversion = 'None', metadata = {}): Write {
	const spec = {
		group: 'x.io',
		scope: 'Namespaced',
		names: { plural: 'jobs', kind: 'Job' },
		versions,
		conversion: { strategy: conversion },
	};
	return put(
		'apiextensions.k8s.io/customresourcedefinitions/jobs.x.io',
		{ apiVersion: 'apiextensions.k8s.io/v1beta1', spec },
		metadata,
	);
}
const custom = (name: string, fields = {}, metadata = {}) =>
	put(`x.io/jobs/n/${name}`, { apiVersion: 'x.io/v1', kind: 'Job', ...fields }, metadata);
const v1 = { name: 'v1', served: true, storage: true };

describe('which deleted objects are restored', () => {
	it('takes a namespace as it was when its deletion began', async () => {
		const held = put('configmaps/n/held');
		const { labels, of, said } = await undelete(
			deletion(
				[put('configmaps/n/a', { data: { k: 'old' } }), held, binding('team', 'Group', 'team')],
				[...deleted(binding('revoked', 'User', 'former')), put(held[0], {}, terminating)],
				[put('configmaps/n/a', { data: { k: 'cleaned up' } })],
			),
		);
		assert.deepEqual(labels, ['Namespace/n', 'ConfigMap/a', 'RoleBinding/team']);
		assert.deepEqual(of('ConfigMap/a').data, { k: 'old' });
		assert.match(said, /deleted before its namespace.*: ConfigMap\/n\/held, RoleBinding\/n\/revoked\./);
		assert.match(said, /team gets the permissions of ClusterRole admin/);
	});

	it('takes a definition with the objects that it had when its deletion began', async () => {
		const [crd, kept] = [definition([v1]), custom('kept')];
		const { labels, of } = await undelete([
			crd,
			kept,
			...deleted(custom('old')),
			definition([v1], 'None', terminating),
			...gone(kept, crd),
		]);
		assert.deepEqual(labels, ['CustomResourceDefinition/jobs.x.io', 'Job/kept']);
		assert.equal(of('CustomResourceDefinition/jobs.x.io').apiVersion, 'apiextensions.k8s.io/v1');
	});

	it('applies the same rules to objects in free pages', async () => {
		const content = [put('configmaps/n/a'), put('configmaps/n/b', { data: { k: 'old' } })];
		const writes = [
			...deletion(content, deleted(binding('revoked', 'User', 'former'))),
			put('configmaps/n/b', {}, { uid: 'new' }),
		];
		const { labels, said } = await undelete(writes, {}, writes.length);
		assert.deepEqual(labels, ['Namespace/n', 'ConfigMap/a']);
		assert.match(
			said,
			/ConfigMap\/n\/a: From a free page.*before its namespace or definition\): RoleBinding\/n\/revoked/s,
		);
		const earlier = await undelete(writes, { kind: 'cm', name: 'n/b' }, writes.length);
		assert.deepEqual(earlier.of('ConfigMap/b').data, { k: 'old' });
	});

	it('names the revision for an earlier deletion of the namespace, and no option in a dialog', async () => {
		const writes = [...deletion([put('secrets/n/a')]), ...deletion([put('configmaps/n/b')])];
		const { labels, said, inDialog } = await undelete(writes, { namespace: 'n' });
		assert.deepEqual(labels, ['Namespace/n', 'ConfigMap/b']);
		const at = Number(/also deleted.*use --at (\d+)/.exec(said)?.[1]);
		assert.deepEqual((await undelete(writes, { namespace: 'n', at })).labels, ['Namespace/n', 'Secret/a']);
		assert.match(inDialog, /also deleted/);
		assert.doesNotMatch(inDialog, /--/);
	});

	it('says why it finds nothing of a namespace', async () => {
		const { said } = await undelete([put('namespaces/m')], { namespace: 'n' });
		assert.match(said, /no deletion of n since.*snapshot from before/);
	});

	it('says that a namespace is still terminating', async () => {
		const { labels, said } = await undelete([
			put('namespaces/n'),
			put('secrets/n/a'),
			put('namespaces/n', {}, terminating),
		]);
		assert.deepEqual(labels, ['Namespace/n', 'Secret/a']);
		assert.match(said, /deletion is not complete/);
	});

	it('gives access back only by name, unless its subjects were deleted with it', async () => {
		const token = put('secrets/kube-system/join', { type: 'bootstrap.kubernetes.io/token' });
		const writes = [
			binding('stays', 'User', 'former'),
			...deleted(
				put('clusterroles/admin'),
				put('serviceaccounts/n/app'),
				binding('app', 'ServiceAccount', 'app'),
				binding('user', 'User', 'app'),
				binding('ci', 'ServiceAccount', 'ci'),
				token,
			),
		];
		const { labels, said } = await undelete(writes);
		assert.deepEqual(labels, ['ServiceAccount/app', 'RoleBinding/app']);
		assert.match(
			said,
			/revoked on purpose\): Secret\/kube-system\/join, ClusterRole\/admin, RoleBinding\/n\/user, RoleBinding\/n\/ci\./,
		);
		assert.deepEqual((await undelete(writes, { kind: 'rolebinding', name: 'n/user' })).labels, ['RoleBinding/user']);
	});

	it('brings back no webhook or node with other objects, and says that these may have been deleted on purpose', async () => {
		const keys = ['validatingwebhookconfigurations/dead', 'minions/retired', 'configmaps/n/a', 'deployments/n/b'];
		const { labels, said } = await undelete(deleted(...keys.map(key => put(key))));
		assert.deepEqual(labels, ['ConfigMap/a', 'Deployment/b']);
		assert.match(said, /can block requests.*: ValidatingWebhookConfiguration\/dead\./);
		assert.match(said, /possibly deleted on purpose: ConfigMap\/n\/a, Deployment\/n\/b\./);
	});

	it('takes one definition with its objects', async () => {
		const writes = deleted(definition([v1]), custom('a'), put('configmaps/n/b'));
		assert.deepEqual((await undelete(writes, { definition: 'jobs.x.io' })).labels, [
			'CustomResourceDefinition/jobs.x.io',
			'Job/a',
		]);
	});

	it('runs no unfinished work again, unless it is named', async () => {
		const running = { phase: 'Running', startTime: '2026-12-17T17:00:00Z' };
		const writes = [
			definition([v1]),
			...deletion([
				put('pods/n/migrate', { spec: { restartPolicy: 'Never' }, status: running }),
				put('pods/n/retry', { spec: { restartPolicy: 'OnFailure' }, status: running }),
				put('pods/n/server', { spec: { restartPolicy: 'Always' }, status: running }),
				custom('run', { status: running }),
			]),
		];
		const { labels } = await undelete(writes);
		assert.deepEqual(
			labels.filter(label => /^(?:Pod|Job)\//.test(label)),
			['Pod/server'],
		);
		assert.deepEqual((await undelete(writes, { kind: 'pod', name: 'n/migrate' })).labels, ['Pod/migrate']);
	});

	it('runs no finished work again', async () => {
		const failed = { spec: { template: {} }, status: { conditions: [{ type: 'Failed', status: 'True' }] } };
		const writes = [
			definition([v1]),
			...deletion([
				put('jobs/n/failed', failed),
				put('jobs/n/chart', failed, { annotations: { 'meta.helm.sh/release-name': 'web' } }),
				put('jobs/n/running', { spec: { template: {} } }),
				put('pods/n/once', { status: { phase: 'Succeeded' } }),
				custom('run', { status: { completionTime: '2026-12-17T17:00:00Z' } }),
			]),
		];
		const { labels, of, said } = await undelete(writes);
		assert.deepEqual(labels, ['Namespace/n', 'Job/chart', 'Job/running']);
		assert.deepEqual([of('Job/chart').spec.suspend, of('Job/running').spec.suspend], [true, true]);
		assert.match(said, /Job\/n\/running: .*is suspended\. .*kubectl patch job running --namespace n .*"suspend":false/);
		assert.match(said, /would run again\): Pod\/n\/once, Job\/n\/failed, Job\/n\/run\./);
		assert.equal((await undelete(writes, { kind: 'job', name: 'n/failed' })).of('Job/failed').spec.suspend, true);
	});

	it('keeps what a controller only adopted, or would create with other content', async () => {
		const ownerReferences = [{ apiVersion: 'x.io/v1', kind: 'Cluster', name: 'c', uid: 'c', controller: true }];
		const owning = { 'f:metadata': { 'f:ownerReferences': { 'k:{"uid":"c"}': {} } } };
		const generated = {
			ownerReferences,
			managedFields: [{ manager: 'operator', fieldsV1: { ...owning, 'f:spec': {} } }],
		};
		const adopted = {
			ownerReferences,
			managedFields: [
				{ manager: 'operator', fieldsV1: owning },
				{ manager: 'deployer', fieldsV1: { 'f:spec': {} } },
			],
		};
		const { labels, said } = await undelete(
			deleted(
				...['secrets/n/ca', 'configmaps/n/state', 'persistentvolumeclaims/n/data', 'statefulsets/n/db'].map(key =>
					put(key, {}, generated),
				),
				custom('machine', {}, generated),
				custom('control-plane', {}, adopted),
				put('pods/n/db-0', {}, { ownerReferences }),
				put('endpointslices/n/manual'),
			),
		);
		assert.deepEqual(labels, [
			'Secret/ca',
			'ConfigMap/state',
			'PersistentVolumeClaim/data',
			'EndpointSlice/manual',
			'Job/control-plane',
		]);
		assert.match(said, /controllers create it again\): 1 Pod, 1 StatefulSet, 1 Job\./);
	});

	it('takes the record of a Helm release from before the uninstallation', async () => {
		const record = (status: string) => put('secrets/n/release', {}, { labels: { owner: 'helm', status } });
		const { of } = await undelete([record('deployed'), record('uninstalling'), ...deleted(record('uninstalled'))]);
		assert.equal(of('Secret/release').metadata.labels.status, 'deployed');
	});

	it('never prints an encrypted Secret, and overwrites no object that was created again', async () => {
		const writes = [
			...deletion([['secrets/n/a', 'k8s:enc:aescbc:v1:k:x'], put('configmaps/n/b', { data: { k: 'old' } })]),
			put('namespaces/n'),
			put('configmaps/n/b'),
		];
		const { labels, said } = await undelete(writes);
		assert.deepEqual(labels, []);
		assert.match(said, /cannot be read\): Secret\/n\/a \(encrypted.*not replaced\): Namespace\/n, ConfigMap\/n\/b\./s);
		assert.deepEqual((await undelete(writes, { kind: 'cm', name: 'n/b' })).of('ConfigMap/b').data, { k: 'old' });
	});
});

describe('the volume of a restored claim', () => {
	const volume = (name: string, spec: object, metadata = {}) =>
		put(
			`persistentvolumes/${name}`,
			{ spec: { storageClassName: 'fast', nfs: { path: name }, persistentVolumeReclaimPolicy: 'Retain', ...spec } },
			metadata,
		);
	const claimRef = { namespace: 'n', name: 'data', uid: 'uid-data' };
	const [retained, disposable] = [
		volume('own', { claimRef }),
		volume('own', { claimRef, persistentVolumeReclaimPolicy: 'Delete' }),
	];
	const annotations = { 'volume.kubernetes.io/storage-provisioner': 'disk' };
	const claim = put(
		'persistentvolumeclaims/n/data',
		{ spec: { volumeName: 'own', storageClassName: 'fast' } },
		{ annotations },
	);
	const cases = [
		{
			name: 'is freed if it was retained',
			first: retained,
			then: [],
			volumeName: 'own',
			said: /kubectl patch pv own .*"test".*"uid-data".*"remove"/,
		},
		{
			name: 'is retained if it is about to be deleted',
			first: disposable,
			then: [],
			volumeName: 'own',
			said: /"value":"Retain"/,
		},
		{
			name: 'is restored if only its object was deleted',
			first: retained,
			then: gone(retained),
			volumeName: 'own',
			said: /PersistentVolume\/own: The volume was deleted, too/,
		},
		{
			name: 'is not restored if its storage has another volume',
			first: retained,
			then: [...gone(retained), volume('next', { nfs: { path: 'own' } })],
			volumeName: 'own',
			said: /Pending: the volume own does not exist/,
		},
		{
			name: 'is new if it is gone',
			first: disposable,
			then: gone(disposable),
			volumeName: undefined,
			said: /new volume without its data/,
		},
		{
			name: 'is not a free one of its class',
			first: disposable,
			then: [...gone(disposable), volume('payroll', {})],
			volumeName: 'own',
			said: /could bind to payroll/,
		},
		{
			name: 'is not taken from another claim',
			first: retained,
			then: [volume('own', { claimRef: { namespace: 'm', name: 'x', uid: 'x' } })],
			volumeName: 'own',
			said: /^(?!.*patch pv).*belongs to the claim m\/x/s,
		},
	];
	for (const { name, first, then, volumeName, said } of cases) {
		it(name, async () => {
			const found = await undelete([first, ...deletion([claim]), ...then], { namespace: 'n' });
			assert.equal(found.of('PersistentVolumeClaim/data').spec.volumeName, volumeName);
			assert.match(found.said, said);
		});
	}

	it('is freed by an administrator if the user cannot list volumes', () => {
		const found = volumeOfClaim(claim[1] as KubeObject, retained[1] as KubeObject, {
			present: undefined,
			canRestore: true,
		});
		assert.match(Object(found).why, /administrator frees it with `kubectl patch pv own .*"Released".*"uid-data"/);
	});

	it('is freed in the phase Failed if its data could not be deleted', async () => {
		const failed: Write = [disposable[0], { ...Object(disposable[1]), status: { phase: 'Failed' } }];
		assert.match((await undelete([failed, ...deletion([claim])])).said, /"\/status\/phase","value":"Failed"/);
	});

	it('is retained before the user waits for the end of the deletion', () => {
		const conditions = [{ type: 'NamespaceFinalizersRemaining', status: 'True', message: 'x.io/hold in 1 resource' }];
		const [namespace, ...volumes] = [
			put('namespaces/n', { status: { conditions } }, terminating),
			disposable,
			volume('kept', { claimRef }),
			volume('other', { claimRef: { namespace: 'm' }, persistentVolumeReclaimPolicy: 'Delete' }),
		].map(([, object]) => object as KubeObject);
		assert.match(
			stillDeleting(namespace as KubeObject, volumes, ['--context', 'c']),
			/x\.io\/hold in 1 resource\. .* kubectl --context c patch pv own -p .*"Retain"/,
		);
	});

	it('is not a later one of that name, if the backup no longer has the old one', async () => {
		const { labels } = await undelete([...deletion([claim]), volume('own', {})], { namespace: 'n' });
		assert.deepEqual(labels, ['Namespace/n']);
	});

	describe('of a StatefulSet', () => {
		const set = put('statefulsets/n/db', {
			spec: { replicas: 1, volumeClaimTemplates: [{ metadata: { name: 'data' } }] },
		});
		const claimOf = (name: string) =>
			put(`persistentvolumeclaims/n/${name}`, { spec: { volumeName: 'own', storageClassName: 'fast' } });
		const [own, payroll] = [claimOf('data-db-0'), volume('payroll', {})];
		const released = volume('own', { claimRef: { namespace: 'n', name: 'data-db-0', uid: 'uid-data-db-0' } });
		const withoutClaim = { namespace: 'n', exclude: ['pvc'] };

		it('comes with the claims of its replicas, unless they exist again', async () => {
			const writes = [released, ...deleted(set, own, claimOf('data-db-1'), claimOf('data-web-0'))];
			const { labels, said } = await undelete(writes, { kind: 'sts', name: 'n/db' });
			assert.deepEqual(labels, ['PersistentVolumeClaim/data-db-0', 'StatefulSet/db']);
			assert.match(said, /kubectl patch pv own/);
			const later = await undelete([...writes, payroll, own], { kind: 'sts', name: 'n/db' });
			assert.deepEqual(later.labels, ['StatefulSet/db']);
		});

		it('is left to its own step in a runbook', async () => {
			const wanted = { kind: 'sts', name: 'n/db', withoutClaims: true };
			const { labels } = await undelete([released, payroll, ...deleted(set, own)], wanted);
			assert.deepEqual(labels, ['StatefulSet/db']);
		});

		it('is not a free one because the claim was left out', async () => {
			const { labels, said } = await undelete([released, payroll, ...deletion([set, own])], withoutClaim);
			assert.deepEqual(labels, ['Namespace/n']);
			assert.match(said, /can bind to an unrelated volume.*: StatefulSet\/n\/db/);
		});

		it('is reported as lost if the claim was left out, unless it waits for the claim', async () => {
			const lost = await undelete([released, ...deletion([set, own])], withoutClaim);
			assert.match(lost.said, /StatefulSet\/n\/db: It creates these claims again, without their data: data-db-0/);
			const reserved = volume('own', { claimRef: { namespace: 'n', name: 'data-db-0' } });
			const kept = await undelete([reserved, payroll, ...deletion([set, own])], withoutClaim);
			assert.deepEqual(kept.labels, ['Namespace/n', 'StatefulSet/db']);
			assert.doesNotMatch(kept.said, /without their data/);
		});
	});

	it('does not come back next to another volume for the same storage', async () => {
		const { labels } = await undelete([
			...deleted(retained, volume('spare', {})),
			volume('next', { nfs: { path: 'own' } }),
		]);
		assert.deepEqual(labels, ['PersistentVolume/spare']);
	});

	it('is not other storage under the same name', async () => {
		const other = volume('own', { nfs: { path: 'payroll' } }, { uid: 'other' });
		const { labels, said } = await undelete([retained, ...deletion([claim]), ...gone(retained), other], {
			namespace: 'n',
		});
		assert.deepEqual(labels, ['Namespace/n']);
		assert.match(said, /may be other storage\): PersistentVolumeClaim\/n\/data/);
	});
});

describe('the history of a deleted object', () => {
	const managedFields = [{ manager: 'kubectl', time: '2026-12-17T18:00:09Z' }];
	const backup = backupOf([
		put('leases/n/a', { spec: { renewTime: '2026-12-17T18:00:00Z' } }),
		...deleted(put('configmaps/n/a', {}, { managedFields })),
	]);

	it('has no deletion before the creation', () => {
		const { versions } = versionsOf(backup, { kind: 'cm', name: 'n/a' });
		assert.deepEqual(
			versions.map(({ time }) => new Date(time ?? 0).getUTCSeconds()),
			[9, 9],
		);
	});

	it('asks for the namespace', () => {
		assert.throws(() => versionsOf(backup, { kind: 'cm', name: 'a' }), /Use NAMESPACE\/NAME/);
	});
});

describe('the version and fields of a restored object', () => {
	it('converts a PodDisruptionBudget, whose empty selector has another meaning in v1', async () => {
		const key = 'pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match';
		const budget = (name: string, selector: object) =>
			put(`poddisruptionbudgets/n/${name}`, { apiVersion: 'policy/v1beta1', spec: { selector } });
		const { of } = await undelete(
			deleted(budget('none', {}), budget('all', { matchExpressions: [{ key, operator: 'DoesNotExist' }] })),
		);
		assert.equal(of('PodDisruptionBudget/all').apiVersion, 'policy/v1');
		assert.deepEqual(of('PodDisruptionBudget/all').spec.selector, {});
		assert.deepEqual(of('PodDisruptionBudget/none').spec.selector, { matchExpressions: [{ key, operator: 'Exists' }] });
	});

	it('warns of a built-in version that the cluster does not serve', async () => {
		const old = put('ingress/n/a', { apiVersion: 'networking.k8s.io/v1beta1' });
		const { said } = await undelete([put('apiregistration.k8s.io/apiservices/v1.'), ...deleted(old)]);
		assert.match(said, /does not serve networking\.k8s\.io\/v1beta1/);
	});

	it('renames the version of a custom resource only if no webhook converts it', async () => {
		const versions = [{ name: 'v1' }, { ...v1, name: 'v2', subresources: { status: {} } }];
		const job = deleted(custom('a', { spec: { selector: 'own' }, status: { ready: true } }));
		const { of } = await undelete([definition(versions), ...job]);
		assert.deepEqual(of('Job/a'), {
			apiVersion: 'x.io/v2',
			kind: 'Job',
			metadata: { name: 'a', namespace: 'n' },
			spec: { selector: 'own' },
		});
		const { labels, said } = await undelete([definition(versions, 'Webhook'), ...job]);
		assert.deepEqual(labels, []);
		assert.match(said, /cannot be converted\): Job\/n\/a/);
	});

	it('keeps the addresses that the user chose, unless another Service has taken them', async () => {
		const managedFields = [{ fieldsV1: { 'f:spec': { 'f:clusterIP': {}, 'f:healthCheckNodePort': {} } } }];
		const address = { clusterIP: '10.96.0.7', clusterIPs: ['10.96.0.7'] };
		const spec = { ...address, healthCheckNodePort: 30079 };
		const writes = deleted(put('services/specs/n/a', { spec }, { managedFields }));
		assert.deepEqual((await undelete(writes)).of('Service/a').spec, spec);
		const { of, said } = await undelete([...writes, put('services/specs/m/b', { spec: address })]);
		assert.deepEqual(of('Service/a').spec, { healthCheckNodePort: 30079 });
		assert.match(said, /new cluster IP, because Service\/m\/b has the old one/);
	});

	it('gives up a node port that another Service has taken', async () => {
		const service = (key: string) => put(`services/specs/${key}`, { spec: { ports: [{ port: 80, nodePort: 30080 }] } });
		const { of, said } = await undelete([...deleted(service('n/a')), service('m/b')]);
		assert.deepEqual(of('Service/a').spec.ports, [{ port: 80 }]);
		assert.match(said, /Service\/m\/b has one of the old ones/);
	});
});
