import assert from 'node:assert/strict';
import { kindsOf, isListShape, knownApiVersions, shapeOf } from '../../../../src/config/schema/config-fields.ts';
import type { FieldShape } from '../../../../src/config/schema/field-shape.ts';
import { describeField, describeFlag, describeGate } from '../../../../src/config/schema/describe.ts';
import { apiServerFields } from '../../../../src/config/schema/descriptions/api-server.ts';
import { clusterApiFields } from '../../../../src/config/schema/descriptions/cluster-api.ts';
import { componentFlags } from '../../../../src/config/schema/descriptions/components.ts';
import {
	etcdSections,
	k3sFields,
	kindFields,
	kubesprayFields,
	podFields,
	talosFields,
} from '../../../../src/config/schema/descriptions/distributions.ts';
import { etcdSettings } from '../../../../src/config/schema/descriptions/etcd.ts';
import { kubeProxyFields } from '../../../../src/config/schema/descriptions/kube-proxy.ts';
import { kubeadmFields } from '../../../../src/config/schema/descriptions/kubeadm.ts';
import { kubeletFields } from '../../../../src/config/schema/descriptions/kubelet.ts';
import { recoveryFields } from '../../../../src/config/schema/descriptions/recovery.ts';
import { unitFields } from '../../../../src/config/schema/descriptions/systemd.ts';
import { etcdConfigKeys, etcdConfigMinors } from '../../../../src/config/schema/etcd/etcd-config-keys.ts';
import { etcdFlagNames, featureGates } from '../../../../src/config/schema/etcd/etcd-flags.ts';
import { factsOfField } from '../../../../src/config/schema/setting-facts.ts';
import { containerdFields } from '../../../../src/config/schema/descriptions/containerd.ts';
import { credentialProviderFields } from '../../../../src/config/schema/descriptions/credential-provider.ts';

type Path = readonly (string | number)[];

function pathsOf(shape: FieldShape, path: Path = []): Path[] {
	if (typeof shape === 'string') {
		return [path];
	}
	const own = path.length > 0 && typeof path.at(-1) === 'string' ? [path] : [];
	// Neither text nor a list, so it is a map.
	const inside: readonly (readonly [string | number, FieldShape])[] = isListShape(shape)
		? [[0, shape[0]]]
		: Object.entries(shape);
	return [...own, ...inside.flatMap(([step, inner]) => pathsOf(inner, [...path, step]))];
}

const groups: Readonly<Record<string, string>> = {
	'apiserver.config.k8s.io': 'apiserver',
	'kubeadm.k8s.io': 'kubeadm',
	'kubelet.config.k8s.io': 'kubelet',
	'kubeproxy.config.k8s.io': 'kubeproxy',
};

const tables = [
	apiServerFields,
	clusterApiFields,
	containerdFields,
	credentialProviderFields,
	etcdSections,
	k3sFields,
	kindFields,
	kubesprayFields,
	podFields,
	recoveryFields,
	talosFields,
	unitFields,
];

/** Kinds that are only validated. */
const undescribed = /^(?:(?:Webhook)?Admission|Authentication|Authorization)Configuration$/;

const documents = knownApiVersions.flatMap(apiVersion => {
	const group = groups[apiVersion.split('/')[0] ?? ''];
	const kinds = group === undefined ? [] : kindsOf(apiVersion).filter(kind => !undescribed.test(kind));
	return kinds.map(kind => ({ apiVersion, kind, group: group ?? '' }));
});

describe('Descriptions', () => {
	it('exist for every field of every kind', () => {
		const missing: string[] = [];
		let seen = 0;
		for (const { apiVersion, kind, group } of documents) {
			for (const path of pathsOf(shapeOf(apiVersion, kind) ?? assert.fail())) {
				seen++;
				const isPlain = ['apiVersion', 'kind'].includes(path.join()) && group !== 'kubeadm';
				if (!isPlain && !describeField(`${group}/${kind}`, apiVersion, path)) {
					missing.push(`${apiVersion} ${kind} ${path.join('.')}`);
				}
			}
		}
		assert.ok(seen > 800, `${seen} fields`);
		assert.deepEqual(missing, []);
	});

	it('exist for every etcd flag, key, and feature gate', () => {
		const keys = etcdConfigMinors.flatMap(minor => Object.keys(etcdConfigKeys(minor)?.keys ?? {}));
		const all = [...etcdFlagNames, ...keys.filter(key => key !== 'experimental-snapshot-catch-up-entries')];
		assert.deepEqual(
			all.filter(name => !describeFlag('etcd', name)),
			[],
		);
		const gates = Object.values(featureGates).flat();
		assert.deepEqual(
			gates.filter(gate => !describeGate(gate)),
			[],
		);
	});

	it('are short, and end with a full stop only if they have several sentences', () => {
		for (const table of [...tables, kubeadmFields, kubeletFields, kubeProxyFields, etcdSettings, componentFlags]) {
			for (const [name, text] of Object.entries(table)) {
				assert.equal(text.endsWith('.'), /[.] \S/.test(text), `${name}: ${text}`);
				assert.ok(text.length <= 200, name);
			}
		}
	});

	it('are selected by the longest matching end of a path', () => {
		const of = (...path: string[]) =>
			describeField('kubeadm/ClusterConfiguration', 'kubeadm.k8s.io/v1beta4', path)?.description ?? '';
		assert.match(of('etcd', 'local', 'imageRepository'), /Image.*etcd/);
		assert.match(of('imageRepository'), /Image repository, without a URL scheme/);
		assert.equal(of('constructor'), '');
	});

	it('have facts only for existing fields', () => {
		const of = (kind: string, ...path: string[]) => factsOfField(`kubeadm/${kind}`, 'kubeadm.k8s.io/v1beta4', path);
		assert.equal(of('ClusterConfiguration', 'kubernetesVersion').default, 'stable-1');
		assert.equal(of('UpgradeConfiguration', 'apply', 'kubernetesVersion').default, undefined);
		assert.ok(of('UpgradeConfiguration', 'node', 'skipPhases').values?.includes('kubelet-config'));
		assert.ok(of('InitConfiguration', 'skipPhases').values?.includes('addon/kube-proxy'));
	});
});
