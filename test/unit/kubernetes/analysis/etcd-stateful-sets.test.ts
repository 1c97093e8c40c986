import assert from 'node:assert/strict';
import { makeEtcdSetSection } from '../../../../src/app/browse/etcd-rows.ts';
import { listChildren } from '../../../../src/app/browse/rows.ts';
import { readSeen } from '../../../../src/app/browse/seen.ts';
import { componentSpecsOf } from '../../../../src/kubernetes/analysis/component-specs.ts';
import { etcdPodsIn } from '../../../../src/kubernetes/analysis/etcd/etcd-pods.ts';
import { etcdSetsIn, podsOfSet } from '../../../../src/kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { etcdctlWords } from '../../../../src/kubernetes/client/calls.ts';
import { etcdctlFlagsOf } from '../../../../src/kubernetes/client/etcdctl-probes.ts';
import { needsCertificate } from '../../../../src/kubernetes/client/stateful-set-probes.ts';
import { secretKeysOf } from '../../../../src/kubernetes/client/stateful-set-secrets.ts';
import type { Json } from '../../../../src/model/kubernetes.ts';
import { etcdSetOf } from '../../../support/etcd-stateful-set.ts';
import { crashing } from '../../../support/kubernetes-objects.ts';

const field = (name: string, fieldPath: string) => ({ name, valueFrom: { fieldRef: { fieldPath } } });

function firstPodOf(container: Readonly<Record<string, Json>>, volumes: Json = []) {
	const { set, pod } = etcdSetOf('store', { container });
	const [found] = etcdSetsIn([set], [pod(0, { spec: { volumes } })]);
	return found && podsOfSet(found)[0];
}

describe('etcd in a StatefulSet', () => {
	it('has a member for each pod, also a missing one, with the URL that only this member has', () => {
		const { set, pod } = etcdSetOf('store');
		const pods = etcdSetsIn([set], [pod(2), pod(0)]).flatMap(podsOfSet);
		assert.deepEqual(
			pods.map(({ memberName, clientUrl, exists }) => [memberName, clientUrl, exists]),
			[0, 1, 2].map(index => [`store-${index}`, `http://store-${index}.store-headless:2379`, index !== 1]),
		);
	});

	it('is found from a script with flags, whatever the container is called', () => {
		const script =
			'set -e\nexec etcd --name ${HOSTNAME} \\\n --listen-client-urls http://0.0.0.0:4001 --advertise-client-urls http://${HOSTNAME}.$SET:4001';
		const pod = firstPodOf({ name: 'db', image: 'example/db', command: ['/bin/bash', '-ec', script] });
		assert.deepEqual(
			[pod?.container, pod?.memberName, pod?.clientUrl],
			['db', 'store-0', 'http://store-0.store-headless.shop.svc:4001'],
		);
	});

	it('has the certificates of a hosted control plane', () => {
		const pod = firstPodOf(
			{
				name: 'etcd',
				command: ['/bin/sh', '-c', '/usr/bin/etcd'],
				env: [
					field('NAMESPACE', 'metadata.namespace'),
					{ name: 'ETCD_ADVERTISE_CLIENT_URLS', value: 'https://$(HOSTNAME).etcd-discovery.$(NAMESPACE).svc:2379' },
					{ name: 'ETCD_LISTEN_CLIENT_URLS', value: 'https://$(POD_IP):2379,https://localhost:2379' },
					{ name: 'ETCD_CERT_FILE', value: '/tls/server/server.crt' },
					{ name: 'ETCD_KEY_FILE', value: '/tls/server/server.key' },
					{ name: 'ETCD_TRUSTED_CA_FILE', value: '/tls/ca/ca.crt' },
				],
				volumeMounts: ['server', 'ca'].map(name => ({ name, mountPath: `/tls/${name}` })),
			},
			[
				{ name: 'server', secret: { secretName: 'etcd-server' } },
				{
					name: 'ca',
					projected: { sources: [{ secret: { name: 'etcd-ca', items: [{ key: 'bundle', path: 'ca.crt' }] } }] },
				},
			],
		);
		assert.ok(pod && needsCertificate(pod));
		assert.equal(pod.clientUrl, 'https://store-0.etcd-discovery.shop.svc:2379');
		assert.deepEqual(Object.fromEntries(secretKeysOf(pod)), {
			ca: { name: 'etcd-ca', key: 'bundle' },
			cert: { name: 'etcd-server', key: 'server.crt' },
			key: { name: 'etcd-server', key: 'server.key' },
		});
		assert.equal(etcdctlWords(etcdctlFlagsOf(pod))[1], '--endpoints=https://127.0.0.1:2379');
	});

	it('has the client certificate of a wrapper whose flags are in a file', () => {
		const args = ['start-etcd', '--etcd-server-name=etcd-main-local', '--etcd-client-cert-path=/c/tls.crt'];
		const pod = firstPodOf({ name: 'etcd', args: [...args, '--etcd-client-key-path=/c/tls.key'] });
		assert.deepEqual(
			[pod?.clientUrl, pod?.serverName, pod?.certificates?.cert],
			['https://store-0.store-headless.shop.svc:2379', 'etcd-main-local', '/c/tls.crt'],
		);
	});

	for (const [name, container] of Object.entries({
		'a client': { name: 'patroni', env: [{ name: 'ETCD_HOSTS', value: 'etcd:2379' }] },
		'a proxy': { name: 'etcd', command: ['etcd', 'grpc-proxy', 'start'] },
		'a toolbox': { name: 'tools', image: 'example/etcd:3.6', command: ['sleep', 'infinity'] },
	})) {
		it(`is not ${name} of etcd`, () => assert.equal(firstPodOf(container), undefined));
	}

	it('is never the etcd of the cluster, even with its namespace and labels', () => {
		const { pod } = etcdSetOf('store', { namespace: 'kube-system' });
		const pods = [pod(0, { meta: { labels: { component: 'etcd', tier: 'control-plane' } } })];
		assert.deepEqual([etcdPodsIn(pods), componentSpecsOf(pods)], [[], []]);
	});

	it('has its own rows, and takes no pod of another StatefulSet with the same labels', () => {
		const [one, other] = [etcdSetOf('one'), etcdSetOf('other', { replicas: 1 })];
		const { labels = {} } = one.pod(0).metadata;
		const pods = [one.pod(0), one.pod(1, { running: crashing() }), other.pod(0, { meta: { labels } })];
		const facts = {
			statefulSets: { served: true, objects: [one.set, other.set] },
			pods: { served: true, objects: pods },
		};
		const rows = listChildren(makeEtcdSetSection(readSeen({ facts, gaps: {} })));
		assert.deepEqual(
			rows.map(({ label, description, mark, diagnoses }) => [label, description, mark, diagnoses?.name]),
			[
				['shop/one', '1/3', 'unready', 'one'],
				['shop/other', '1/1', 'healthy', 'other'],
			],
		);
		assert.deepEqual(
			listChildren(rows[0]).map(({ label, description }) => [label, description]),
			[
				['one-0', 'w-1'],
				['one-1', 'CrashLoopBackOff · w-1 · 7 restarts'],
				['one-2', 'no pod'],
			],
		);
	});
});
