import assert from 'node:assert/strict';
import { describeRemedy } from '../../../src/engine/remedy.ts';
import { installationOfMembers } from '../../../src/procedures/find-installation.ts';
import { howToReplace } from '../../../src/procedures/member-remedies.ts';
import { installations } from '../../support/installations.ts';

const { k3s, rke2, talos, openshift, unknown } = installations;
const either = { ...k3s, mayBeRke2: true } as const;
const named = (names: readonly string[], scheme = 'https') =>
	names.map(name => ({ name, peerUrls: [`${scheme}://192.0.2.1:2380`] }));

describe('The installation behind a connection to etcd', () => {
	it('is K3s or RKE2 if each member that has started has a random suffix', () => {
		assert.deepEqual(installationOfMembers(named(['a-0123abcd', 'b-01234567', ''])), either);
		for (const members of [
			named([]),
			named(['a-0123abcd', 'b']),
			named(['a-20260101']),
			named(['a-0123abcd'], 'http'),
		]) {
			assert.deepEqual(installationOfMembers(members), unknown);
		}
	});

	it('follows from the CA before the names', () => {
		for (const [issuer, expected] of [
			['CN=etcd-server-ca@1751528860', either],
			['CN=rke2-etcd-peer-ca@1751528860', rke2],
			['O=etcd', talos],
			['CN=openshift-etcd_etcd-signer@1720003641', openshift],
			['OU=openshift, CN=etcd-signer', openshift],
			['CN=etcd-ca', unknown],
			['O=Example, CN=Example CA', unknown],
		] as const) {
			assert.deepEqual(installationOfMembers(named(['a-0123abcd']), '', [issuer]), expected, issuer);
		}
		assert.deepEqual(installationOfMembers(named(['a']), '', ['O=etcd, CN=ca', 'CN=etcd-signer']), unknown);
	});

	it('follows from the path of the CA, even if no member responds', () => {
		assert.deepEqual(installationOfMembers([], '/var/lib/rancher/rke2/server/tls/etcd/server-ca.crt'), rke2);
		assert.deepEqual(installationOfMembers([], '/etc/rancher/k3s/ca-of-external-etcd.crt'), unknown);
	});

	it('is named as uncertain only in advice that depends on it', () => {
		assert.match(describeRemedy({ remedy: howToReplace }, either), /These members are of K3s or RKE2.*stop k3s/);
		assert.doesNotMatch(describeRemedy({ remedy: howToReplace }, k3s), /RKE2/);
		assert.equal(describeRemedy({ remedy: 'Wait.' }, either), 'Wait.');
	});
});
