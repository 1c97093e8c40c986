import assert from 'node:assert/strict';
import { knownApiVersions, kindsOf, shapeAt, shapeOf } from '../../../../src/config/schema/config-fields.ts';
import type { FieldShape } from '../../../../src/config/schema/field-shape.ts';
import { etcdConfigKeys, etcdConfigMinors } from '../../../../src/config/schema/etcd/etcd-config-keys.ts';
import {
	etcdFlag,
	etcdFlagNames,
	etcdMinors,
	featureGates,
	flagStatus,
} from '../../../../src/config/schema/etcd/etcd-flags.ts';
import { etcdTagFor } from '../../../../src/config/schema/kubernetes-versions.ts';
import { parseVersion } from '../../../../src/base/version.ts';

const types = [
	'any',
	'bool',
	'Duration',
	'DurationOrNumber',
	'float64',
	'int',
	'int32',
	'int64',
	'Quantity',
	'string',
	'string:token',
	'Time',
	'uint32',
];
const version = (text: string) => parseVersion(text) ?? assert.fail(text);

function leaves(shape: FieldShape): string[] {
	return typeof shape === 'string' ? [shape] : Object.values(shape).flatMap(inner => leaves(inner as FieldShape));
}

describe('configuration tables', () => {
	it('have a known type at every leaf of every kind', () => {
		for (const apiVersion of knownApiVersions) {
			for (const kind of kindsOf(apiVersion)) {
				const unknownTypes = leaves(shapeOf(apiVersion, kind) ?? assert.fail()).filter(type => !types.includes(type));
				assert.deepEqual(unknownTypes, [], `${apiVersion} ${kind}`);
			}
		}
	});

	it('do not contain the properties of JavaScript objects', () => {
		const shape = shapeOf('kubeadm.k8s.io/v1beta4', 'ClusterConfiguration');
		assert.equal(shapeAt(shape, ['etcd', 'local', 'dataDir']), 'string');
		for (const name of ['constructor', 'toString', '__proto__']) {
			assert.equal(shapeAt(shape, [name]), undefined, name);
			assert.equal(etcdFlag(name), undefined, name);
		}
	});

	it('have flags by minor and patch version', () => {
		for (const [flag, of, status] of [
			['experimental-compact-hash-check-time', '3.5.4', 'unknown'],
			['experimental-compact-hash-check-time', '3.5.5', 'known'],
			['experimental-compact-hash-check-time', '3.6.0', 'deprecated'],
			['experimental-compact-hash-check-time', '3.7.0', 'unknown'],
			['enable-v2', '3.6.0', 'unknown'],
			['listen-metrics-urls', '3.7.1', 'known'],
			['listen-metrics-urls', '9.9.9', 'known'],
			['max-snapshots', '3.8.0', 'unknown'],
			['anything', '9.9.9', 'unknown'],
		] as const) {
			assert.equal(flagStatus(flag, version(of)), status, `${flag} ${of}`);
		}
	});

	it('have only existing flags and feature gates as replacements', () => {
		for (const name of etcdFlagNames) {
			const [, flag = '', gate] = /^--([a-z-]+)(?:=(\w+)=.*)?$/.exec(etcdFlag(name)?.replacement ?? '') ?? [];
			assert.ok(flag === '' || etcdFlag(flag), name);
			assert.ok(gate === undefined || featureGates['3.6']?.includes(gate), name);
		}
		assert.deepEqual(etcdMinors, ['3.4', '3.5', '3.6', '3.7', '3.8']);
	});

	it('have the keys of the configuration file for each version of etcd', () => {
		assert.deepEqual(etcdConfigMinors, ['3.4', '3.5', '3.6', '3.7', '3.8']);
		for (const minor of etcdConfigMinors) {
			assert.equal(etcdConfigKeys(minor)?.keys['quota-backend-bytes'], 'int64', minor);
			assert.equal(etcdConfigKeys(minor)?.tls['client-cert-auth'], 'bool', minor);
		}
	});

	it('have the etcd version of every Kubernetes version', () => {
		for (let minor = 13; minor <= 37; minor++) {
			assert.ok(etcdTagFor({ major: 1, minor, patch: 0 }), `1.${minor}`);
		}
	});
});
