import assert from 'node:assert/strict';
import { describeRemedy } from '../../../src/engine/remedy.ts';
import type { Facts } from '../../../src/model/facts.ts';
import type { Certificate } from '../../../src/model/values.ts';
import { installationOf } from '../../../src/procedures/find-installation.ts';
import type { Installation } from '../../../src/procedures/installation.ts';
import { howToReplace } from '../../../src/procedures/member-remedies.ts';
import { installations } from '../../support/installations.ts';

const { k3s, rke2, talos, openshift, unknown } = installations;
const either = { ...k3s, mayBeRke2: true } as const;

type Names = readonly [issuer: string, subject?: string];

function certificateOf([issuer, subject = 'CN=a']: Names): Certificate {
	const [notBefore, notAfter] = ['2026-01-01T00:00:00Z', '2027-01-01T00:00:00Z'];
	return { issuer, subject, names: [], notBefore, notAfter, serverAuth: true, clientAuth: true };
}

/** With the certificate of a member, and that of the user. */
function findWith(ofMember: Names | undefined, own?: Names): Installation {
	const chain = ofMember ? [certificateOf(ofMember)] : [];
	return installationOf({
		certificates: [{ endpoint: 'https://a:2379', answer: { protocol: 'TLSv1.3', serverName: 'a', chain } }],
		ownCertificates: own ? [{ role: 'client', certificate: certificateOf(own) }] : [],
	} as Partial<Facts>);
}

describe('The installation behind a connection to etcd', () => {
	it('does not follow from the names of the members', () => {
		const members = ['a-0123abcd', 'b-89abcdef'].map(name => ({ name, peerUrls: ['https://192.0.2.1:2380'] }));
		const memberLists = [{ endpoint: 'https://a:2379', answer: { clusterId: '1', members } }];
		assert.deepEqual(installationOf({ memberLists } as unknown as Partial<Facts>), unknown);
	});

	it('follows from a CA whose name only one installation gives', () => {
		for (const [issuer, expected] of [
			['CN=etcd-server-ca@1751528860', either],
			['CN=rke2-etcd-peer-ca@1751528860', rke2],
			['CN=openshift-etcd_etcd-signer@1720003641', openshift],
			['OU=openshift, CN=etcd-signer', openshift],
			['CN=etcd-signer', unknown],
			['CN=etcd-ca', unknown],
			['O=etcd', unknown],
			['O=Example, CN=Example CA', unknown],
		] as const) {
			assert.deepEqual(findWith([issuer]), expected, issuer);
		}
	});

	it('is Talos only with its CA and its client certificate', () => {
		const admin = ['O=etcd', 'CN=talos'] as const;
		assert.deepEqual(findWith(['O=etcd'], admin), talos);
		assert.deepEqual(findWith(['O=etcd'], ['O=etcd', 'CN=admin']), unknown);
		assert.deepEqual(findWith(['O=etcd', 'O=etcd'], admin), unknown);
	});

	it('follows from the certificate of the user only if no member shows one', () => {
		const ofK3s = ['CN=etcd-server-ca@1751528860'] as const;
		assert.deepEqual(findWith(undefined, ofK3s), either);
		assert.deepEqual(findWith(['CN=etcd-ca'], ofK3s), unknown);
	});

	it('follows from the path of the CA, even if no member responds', () => {
		for (const [caFile, expected] of [
			['/var/lib/rancher/rke2/server/tls/etcd/server-ca.crt', rke2],
			['/system/secrets/etcd/ca.crt', talos],
			['/etc/rancher/k3s/ca-of-external-etcd.crt', unknown],
		] as const) {
			assert.deepEqual(installationOf({ caFile }), expected, caFile);
		}
	});

	it('is named as uncertain only in advice that depends on it', () => {
		assert.match(describeRemedy({ remedy: howToReplace }, either), /These members are of K3s or RKE2.*stop k3s/);
		assert.doesNotMatch(describeRemedy({ remedy: howToReplace }, k3s), /RKE2/);
		assert.equal(describeRemedy({ remedy: 'Wait.' }, either), 'Wait.');
	});
});
