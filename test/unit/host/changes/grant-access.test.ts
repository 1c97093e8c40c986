import assert from 'node:assert/strict';
import { grantAccess } from '../../../../src/host/changes/grant-access.ts';
import { workOf } from '../../../../src/host/changes/machine-work.ts';

const key = { path: '/etc/etcd/peer.key', mode: '-rw-------', owner: 'root', group: 'root' };

function commandsFor(denied, { group = 'etcd', etcdData = { path: '/var/lib/etcd', databaseBytes: 1 } } = {}) {
	const changes = grantAccess({ component: 'etcd', user: 'etcd', group, denied }, { name: 'a', state: { etcdData } });
	return changes.flatMap(change => workOf(change).commands).map(words => words.join(' '));
}

describe('The access that a service gets', () => {
	it('is that of its own group', () => {
		assert.deepEqual(commandsFor([key]), [`chgrp etcd ${key.path}`, `chmod g+r ${key.path}`]);
	});

	it('does not extend to a group that others can be in', () => {
		assert.deepEqual(commandsFor([key], { group: 'nogroup' }), [`chown etcd ${key.path}`]);
	});

	it('takes nothing from the group that can read the file', () => {
		assert.deepEqual(commandsFor([{ ...key, mode: '-rw-r-----', group: 'backup' }]), [`chown etcd ${key.path}`]);
	});

	it('covers the data in `member`, and nothing beside it', () => {
		const database = { ...key, path: '/var/lib/etcd/member/snap/db' };
		assert.deepEqual(commandsFor([database]), ['chown -R etcd /var/lib/etcd/member']);
		assert.deepEqual(commandsFor([database], { etcdData: { path: '/var/lib/etcd' } }), []);
	});

	const doubtful = {
		'the key of a CA': { path: '/etc/etcd/ca.key' },
		'a file of another program': { path: '/etc/ssl/private/web.key' },
		'a file of another account': { owner: 'postgres' },
		'a file with an ACL': { hasAcl: true },
	};
	for (const [title, more] of Object.entries(doubtful)) {
		it(`is left to a person with ${title}`, () => {
			assert.deepEqual(commandsFor([key, { ...key, path: '/etc/etcd/server.key', ...more }]), []);
		});
	}
});
