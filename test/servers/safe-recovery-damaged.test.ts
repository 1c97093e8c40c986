import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import {
	all,
	assertNamed,
	assess,
	close,
	complete,
	damage,
	follow,
	force,
	keysNamed,
	missingOf,
	orders,
	recover,
	restore,
	start,
	startAgain,
	stop,
	write,
} from '../support/recovery-scene.ts';

describe('A recovery keeps each acknowledged key, or names it as a loss', function () {
	this.timeout(480_000);
	afterEach(close);

	it('starts from the majority if the first member is damaged, and a restore names the keys of both sides', async () => {
		await start();
		await write(orders);
		await stop(...all);
		damage('cp-1');
		const assessed = await assess();
		assert.equal(assessed.code, 1, assessed.stdout);
		assert.match(assessed.stdout, /cp-1: .*Its data differs from that of the majority/);
		assertNamed([...orders, ...keysNamed('broken')], (await restore('--dry-run')).stdout);
		await complete(await force());
		assert.deepEqual(await missingOf(orders), []);
	});

	it('finds no difference while clients write, and names a running member that is damaged', async () => {
		const cluster = await start();
		await write(orders);
		const done = new AbortController();
		const writing = (async (): Promise<void> => {
			const url = `${cluster.member('cp-1').clientUrl}/v3/kv/put`;
			for (let count = 0; !done.signal.aborted; count++) {
				const body = JSON.stringify({ key: btoa(`busy-${count}`), value: btoa('value') });
				await fetch(url, { method: 'POST', body, signal: AbortSignal.timeout(30_000) }).then(each => each.text());
				await setTimeout(200);
			}
		})();
		const busy = await assess().finally(() => done.abort());
		await writing;
		assert.equal(busy.code, 0, busy.stdout);
		assert.match(busy.stdout, /nothing to recover/);

		await stop('cp-1');
		damage('cp-1');
		await startAgain('cp-1');
		await cluster.etcdctl(['endpoint', 'health']);
		const damaged = await assess();
		assert.equal(damaged.code, 1, damaged.stdout);
		assert.match(damaged.stdout, /member replace NAME[^]*cp-1: Its data differs from that of the majority/);
		const plan = (await restore('--dry-run')).stdout;
		assert.match(plan, /Save the database of cp-[23]/);
		assertNamed(orders, plan);
	});

	it('lets the user choose in a tie, whatever the alarm says, and disarms it', async () => {
		const cluster = await start();
		await write(orders);
		await stop('cp-1');
		damage('cp-1');
		await cluster.host('cp-3').kill();
		await startAgain('cp-1');
		await cluster.etcdctl(['endpoint', 'health'], ['cp-1', 'cp-2']);
		// What the check of a damaged leader sends.
		const [, id] = /^(\w+), started, cp-2,/m.exec(await cluster.etcdctl(['member', 'list'], ['cp-2'])) ?? [];
		const body = JSON.stringify({ action: 'ACTIVATE', memberID: String(BigInt(`0x${id}`)), alarm: 'CORRUPT' });
		const url = `${cluster.member('cp-2').clientUrl}/v3/maintenance/alarm`;
		assert.ok((await fetch(url, { method: 'POST', body, signal: AbortSignal.timeout(30_000) })).ok);
		await stop('cp-1', 'cp-2');

		const tie = await recover();
		assert.equal(tie.code, 1, tie.stderr);
		assertNamed([...orders, ...keysNamed('broken')], tie.stderr);
		const refused = await follow(tie, 'To keep the data of cp-2');
		assert.equal(refused.code, 2, 'an SSH port that refuses shows that the host is there');
		await complete(await follow(refused, 'Only if the data of cp-3 is gone'));
		assert.deepEqual(await missingOf(orders, ['cp-1', 'cp-2']), []);
		await write(['later'], ['cp-1', 'cp-2']);
	});
});
