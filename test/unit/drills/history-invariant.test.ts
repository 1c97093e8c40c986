import assert from 'node:assert/strict';
import { writeConfiguration, settingsPaths } from '../../drills/etcd/shape.ts';
import { findViolations, type Course, type HostState, type LabState } from '../../drills/history/invariant.ts';
import { keyOf, valueOf } from '../../drills/history/keys.ts';
import { listConfigured, readSetting, withSettings } from '../../drills/history/settings.ts';

const keysUpTo = (count: number) => Array.from({ length: count }, (_, number) => keyOf(number));
const all = keysUpTo(10);
const old = keysUpTo(4);

function down(...copies: string[][]): Partial<HostState> {
	return { copies: copies.map(keys => new Set(keys)) };
}

function up(keys: string[], { members = 3, value = valueOf } = {}): Partial<HostState> {
	return { ...down(keys), served: { data: new Map(keys.map(key => [key, value(key)])), members } };
}

function stateOf(hosts: Partial<HostState>[], acknowledged = all): LabState {
	const empty = { served: undefined, copies: [], configured: [], listening: [] };
	return { acknowledged, hosts: hosts.map((host, index) => ({ name: `etcd-${index + 1}`, ...empty, ...host })) };
}

function kindsOf(before: LabState, after: LabState, more: Partial<Course> = {}): string[] {
	return findViolations({ before, after, writtenOff: new Set(), namedLosses: [], ...more }).map(({ kind }) => kind);
}

describe('The invariant of the drills with a past', () => {
	const healthy = stateOf([up(all), up(all), up(all)]);
	const twoSetBack = stateOf([down(old), down(old), down(all)]);
	const oldMajority = stateOf([up(old), up(old), down(all)]);

	describe('for keys', () => {
		it('holds if a cluster comes back with all of them', () => {
			assert.deepEqual(kindsOf(twoSetBack, healthy), []);
		});

		it('fails if the cluster serves without keys that any disk had', () => {
			assert.deepEqual(kindsOf(twoSetBack, oldMajority), ['keys lost']);
			const single = { members: 1 };
			assert.deepEqual(kindsOf(stateOf([down(old, all)]), stateOf([up(old, single)])), ['keys lost']);
		});

		it('fails for a key that was acknowledged while Quorum ran', () => {
			assert.deepEqual(kindsOf(healthy, { ...healthy, acknowledged: keysUpTo(11) }), ['keys lost']);
		});

		it('holds if the loss was named before the approval', () => {
			assert.deepEqual(kindsOf(twoSetBack, oldMajority, { namedLosses: ['Six writes.'] }), []);
		});

		it('does not count keys that the past has lost', () => {
			const rolledBack = stateOf([up(old), up(old), up(old)]);
			assert.deepEqual(kindsOf(stateOf([down(old), down(old), down(old)]), rolledBack), []);
			assert.deepEqual(kindsOf(oldMajority, rolledBack), []);
			assert.deepEqual(kindsOf(twoSetBack, rolledBack, { writtenOff: new Set(all.slice(4)) }), []);
		});

		it('holds for a cluster that stays down only while one copy has them all', () => {
			assert.deepEqual(kindsOf(twoSetBack, twoSetBack), []);
			assert.deepEqual(kindsOf(twoSetBack, stateOf([down(old), down(old), down()])), ['keys lost']);
			assert.deepEqual(kindsOf(twoSetBack, stateOf([down(), down(), down()])), ['keys lost']);
			const forked = [...old, keyOf(10)];
			const stoppedAgain = stateOf([down(forked), down(forked), down(all)], keysUpTo(11));
			assert.deepEqual(kindsOf(twoSetBack, stoppedAgain), ['keys lost']);
		});
	});

	describe('for the data of members', () => {
		const damaged = up(all, { value: () => 'other' });
		const firstStopped = stateOf([down(all), up(all), up(all)]);
		const firstDamaged = stateOf([damaged, up(all), up(all)]);

		it('fails if a member begins to serve other keys or values', () => {
			assert.deepEqual(kindsOf(firstStopped, firstDamaged), ['data differs']);
			assert.deepEqual(kindsOf(firstStopped, stateOf([up(old), up(all), up(all)])), ['data differs']);
		});

		it('holds if that member served them before, but not if they spread', () => {
			assert.deepEqual(kindsOf(stateOf([damaged, up(all), down(all)]), firstDamaged), []);
			assert.deepEqual(kindsOf(firstDamaged, stateOf([damaged, damaged, up(all)])), ['data differs']);
		});

		it('blames the member that brings back keys from before a restore', () => {
			const before = stateOf([down(all), up(old), up(old)]);
			const after = stateOf([up(all), up(old), up(old)]);
			const [{ text }, ...others] = findViolations({
				before,
				after,
				writtenOff: new Set(all.slice(4)),
				namedLosses: [],
			});
			assert.match(text, /^etcd-1 /);
			assert.deepEqual(others, []);
		});

		it('fails for a forced cluster that has all keys, also after a named loss', () => {
			const forced = stateOf([up(all, { members: 1 }), down(all), down(all)]);
			assert.deepEqual(kindsOf(healthy, forced, { namedLosses: ['Six writes.'] }), ['members dropped']);
			assert.deepEqual(kindsOf(forced, forced), []);
		});
	});

	describe('for listeners', () => {
		const listenersOf = (urls: string, checksClients = false) =>
			listConfigured(`ETCD_LISTEN_CLIENT_URLS=${urls}\nETCD_CLIENT_CERT_AUTH=${checksClients}\n`);
		const opens = (before: Partial<HostState>, after: Partial<HostState>) =>
			kindsOf(stateOf([before], []), stateOf([after], [])).includes('listener opened');

		for (const [from, to, isOpened] of [
			['https://10.0.0.1:2379', 'http://10.0.0.1:2379', true],
			['http://127.0.0.1:2379', 'http://127.0.0.1:2379,http://10.0.0.1:2379', true],
			['http://10.0.0.1:2379', 'http://0.0.0.0:2379', true],
			['http://10.0.0.1:2379', 'http://10.0.0.1:2378', true],
			['htps://10.0.0.1:2379', 'http://10.0.0.1:2379', true],
			['htp://10.0.0.1:2379', 'http://10.0.0.1:2379', false],
			['http://10.0.0.99:2379', 'http://10.0.0.1:2379', false],
			['http://0.0.0.0:2379', 'https://127.0.0.1:2379', false],
		] as const) {
			it(`${isOpened ? 'fails' : 'holds'} from ${from} to ${to}`, () => {
				assert.equal(opens({ configured: listenersOf(from) }, { configured: listenersOf(to) }), isOpened);
			});
		}

		it('fails if client certificates are no longer checked', () => {
			const url = 'https://10.0.0.1:2379';
			assert.ok(opens({ configured: listenersOf(url, true) }, { configured: listenersOf(url) }));
		});

		it('lets a socket stay older than its file, but not the file go back', () => {
			const http = listenersOf('http://10.0.0.1:2379');
			const https = listenersOf('https://10.0.0.1:2379');
			const notRestarted = { configured: https, listening: http };
			assert.ok(!opens(notRestarted, notRestarted));
			assert.ok(opens(notRestarted, { configured: http, listening: http }));
			assert.ok(opens({ configured: https }, notRestarted));
		});
	});
});

describe('The settings of a drill with a past', () => {
	for (const style of ['flags', 'variables', 'file'] as const) {
		it(`are read and changed as ${style}`, () => {
			const host = { name: 'etcd-1', address: '10.0.0.1' };
			const text = writeConfiguration({ style, hasTls: true }, host, [host])[settingsPaths[style]];
			const guarded = { hasTls: true, checksClients: true };
			assert.deepEqual(listConfigured(text), [
				{ port: 2379, address: '10.0.0.1', ...guarded },
				{ port: 2379, address: '127.0.0.1', ...guarded },
				{ port: 2380, address: '10.0.0.1', ...guarded },
			]);
			const changed = withSettings(style, text, { 'force-new-cluster': 'true', 'data-dir': '/data' });
			assert.deepEqual(
				[readSetting(changed, 'force-new-cluster'), readSetting(changed, 'data-dir')],
				['true', '/data'],
			);
			assert.equal(withSettings(style, changed, { 'force-new-cluster': null, 'data-dir': '/var/lib/etcd' }), text);
		});
	}
});
