import assert from 'node:assert/strict';
import { readHostState } from '../../../../src/host/node/read-state.ts';
import { shellWith, type Answers } from '../../../support/host-answers.ts';

const data = 'exists=yes\nbytes=20480\nwal=1\n';

function read(flags: string, answers: Answers) {
	const unit = `# /etc/systemd/system/etcd.service\n[Service]\nExecStart=/usr/bin/etcd ${flags}\n`;
	const host = { 'service etcd.service': unit, 'state etcd.service': 'Active=failed\nEnabled=enabled\n', ...answers };
	return readHostState(shellWith(host), { signal: new AbortController().signal });
}

describe('What a wrong setting no longer names', () => {
	it('includes the one usual folder with data, if the named one has none', async () => {
		const member = JSON.stringify({ id: 1, name: 'a', peerURLs: ['http://a:2380'] });
		const members = { 'members /var/lib/etcd/member/snap/db': `1 ${member}\nend\n` };
		const unused = async (answers: Answers) =>
			(await read('--data-dir=/srv/etcd', { ...members, ...answers })).unusedEtcdData?.path;
		assert.equal(await unused({ 'data /var/lib/etcd': data }), '/var/lib/etcd');
		assert.equal(await unused({ 'data /var/lib/etcd': data, 'data /srv/etcd': data }), undefined);
		assert.equal(await unused({ 'data /var/lib/etcd': data, 'data /var/lib/etcd/default': data }), undefined);
	});

	it('includes files with nearly the path, and the key of a certificate', async () => {
		const files = ['/etc/etcd/ca.crt', '/etc/etcd/server.crt', '/etc/etcd/server.key', '/pki/peers.pem', '/pki/notes'];
		const { nearbyFiles } = await read(
			'--cert-file=/etc/etcd/server.crt --trusted-ca-file=/etc/etcd-old/ca.crt --peer-trusted-ca-file=/pki/peers.pme',
			{
				...Object.fromEntries(files.map(path => [`found ${path}`, 'file'])),
				'stamps /pki/*': '1 600 /pki/peers.pem\n1 600 /pki/notes\n',
			},
		);
		assert.deepEqual(nearbyFiles, ['/etc/etcd/ca.crt', '/pki/peers.pem', '/etc/etcd/server.key']);
	});
});
