import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { Etcd3 } from 'etcd3';
import { object, shop } from './applications.ts';
import type { ObjectIncident } from './incident.ts';
import { encryptionWith, type ObjectLab } from './object-lab.ts';

const cause = 'kubernetes/objects-unreadable';
const check = /Check that the list works again/;
/** They exit without an API server, and nothing here restarts them. */
const components = ['kube-controller-manager', 'kube-scheduler'] as const;

function ofKeys(name: string, because: string, change: (earlier: string) => string): ObjectIncident {
	let earlier = '';
	return {
		name,
		cause,
		summary: new RegExp(`^The API server cannot list secrets because ${because}`),
		async make(lab) {
			await lab.sh('kubectl -n shop create secret generic login --from-literal=password=a');
			earlier = readFileSync(lab.encryption, 'utf8');
			writeFileSync(lab.encryption, change(earlier));
			await Promise.all(components.map(each => lab.stopComponent(each)));
			await lab.server.restartUnready();
		},
		async follow(step, lab) {
			await step(/Get the earlier EncryptionConfiguration/);
			const [now, before] = [readFileSync(lab.encryption, 'utf8'), earlier].map(text => JSON.parse(text));
			const own = now.resources.find(each => each.resources.includes('secrets'));
			if (own) own.providers.push(...before.resources[0].providers);
			else now.resources.push(...before.resources);
			writeFileSync(lab.encryption, JSON.stringify(now));
			await step(/Restart the API servers/);
			await lab.server.restart();
			// Several of these incidents in a row would be leaders that change often.
			await lab.sh(
				`kubectl -n kube-system delete leases ${components.join(' ')}; kubectl -n kube-system delete events --all`,
			);
			components.forEach(each => lab.startComponent(each));
			assert.match(await step(check), /secret\/login/);
		},
	};
}

async function inEtcd<T>(lab: ObjectLab, work: (client: Etcd3) => PromiseLike<T>): Promise<T> {
	const client = new Etcd3({ hosts: lab.server.etcd.member(0).clientUrl });
	try {
		return await work(client);
	} finally {
		client.close();
	}
}

function orders(...versions: string[]) {
	const schema = { openAPIV3Schema: { type: 'object' } };
	const spec = {
		group: 'shop.example',
		scope: 'Namespaced',
		names: { plural: 'orders', kind: 'Order' },
		versions: versions.map((name, index) => ({ name, served: index === 0, storage: index === 0, schema })),
	};
	return object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'orders.shop.example', { spec });
}

const key = '/registry/configmaps/shop/b';
let backup: Buffer = Buffer.alloc(0);

export const storageIncidents: readonly ObjectIncident[] = [
	ofKeys('key-removed', 'its EncryptionConfiguration lacks the key', () => encryptionWith('second')),
	ofKeys('key-replaced', 'its key of the same name does not decrypt them', earlier =>
		encryptionWith(JSON.parse(earlier).resources[0].providers[0].aescbc.keys[0].name),
	),
	ofKeys('encryption-off', 'they are encrypted, and it has no encryption provider', () =>
		encryptionWith('unused').replace('"secrets"', '"podtemplates"'),
	),
	{
		name: 'damaged-object',
		cause,
		summary:
			/^The API server cannot list configmaps because a stored object cannot be decoded\.( The cluster is still serving requests\.)?$/,
		async make(lab) {
			await lab.apply(...shop());
			await lab.sh('for name in a b c; do kubectl -n shop create configmap $name; done');
			backup = (await inEtcd(lab, client => client.get(key).buffer())) ?? assert.fail(key);
			await inEtcd(lab, client => client.put(key).value(Buffer.from('k8s\0damaged')).exec());
		},
		async follow(step, lab) {
			await assert.rejects(step(/Find the object/), { stdout: /\nshop +a .*\n$/ });
			await step(/write the value of that key back/);
			await inEtcd(lab, client => client.put(key).value(backup).exec());
			assert.match(await step(check), /configmap\/b/);
		},
	},
	{
		name: 'stored-version-removed',
		cause,
		summary: /^The API server cannot list orders.shop.example because an object is stored in a version that its/,
		async make(lab) {
			await lab.apply(orders('v1beta1'));
			await lab.sh('kubectl wait --for=condition=Established crd/orders.shop.example');
			await lab.apply({
				apiVersion: 'shop.example/v1beta1',
				kind: 'Order',
				metadata: { name: 'a', namespace: 'shop' },
			});
			await lab.apply(orders('v1', 'v1beta1'));
			await lab.sh(
				`kubectl patch crd/orders.shop.example --subresource=status -p '{"status":{"storedVersions":["v1"]}}'`,
			);
			await lab.apply(orders('v1'));
			await lab.sh('while kubectl get --raw /apis/shop.example/v1/orders; do sleep 0.3; done');
		},
		async follow(step, lab) {
			assert.match(await step(/Add the version in the message/), /name: v1\n/);
			await lab.apply(orders('v1', 'v1beta1'));
			await lab.sh('until kubectl get --raw /apis/shop.example/v1/orders; do sleep 0.3; done; kubectl api-resources');
			assert.match(await step(check), /order.shop.example\/a/);
		},
	},
];
