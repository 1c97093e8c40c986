import assert from 'node:assert/strict';
import {
	all,
	assertNamed,
	assess,
	close,
	complete,
	dryRunFrom,
	follow,
	force,
	forceByHand,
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

	it('does not trust the leader of a forced member that lacks the writes of the others', async () => {
		const cluster = await start();
		await stop('cp-1');
		await write(orders, ['cp-2', 'cp-3']);
		await stop('cp-2', 'cp-3');
		await forceByHand('cp-1');
		await startAgain('cp-1');
		await cluster.etcdctl(['endpoint', 'health'], ['cp-1']);
		const assessed = await assess();
		assert.equal(assessed.code, 1, assessed.stdout);
		assert.match(assessed.stdout, /two histories/);
		assert.doesNotMatch(assessed.stdout, /nothing to recover/);
		assertNamed(orders, assessed.stdout);
		await complete(await follow(await recover(), 'To keep the data of cp-[23]'));
		assert.deepEqual(await missingOf(orders), []);
	});

	it('names the keys of each side of a split cluster, although one side has compacted them', async () => {
		const alone = keysNamed('alone');
		const cluster = await start();
		await stop('cp-1');
		await write(orders, ['cp-2', 'cp-3']);
		await stop('cp-2', 'cp-3');
		await forceByHand('cp-1');
		await startAgain('cp-1');
		await write([...alone, ...alone], ['cp-1']);
		await cluster.etcdctl(['compact', '--physical', '40'], ['cp-1']);
		await stop('cp-1');
		const choice = await force();
		assert.equal(choice.code, 1, choice.stderr);
		assertNamed([...orders, ...alone], choice.stderr);
		assertNamed(orders, (await dryRunFrom('cp-1')).stdout);
		assertNamed([...orders, ...alone], await complete(await restore()));
		assert.deepEqual(await missingOf(['early']), []);
	});

	it('stops a member that started empty, and names what was written to it', async () => {
		const cluster = await start();
		await write(orders);
		await stop(...all);
		await cluster.wipe('cp-1');
		const alone = `s|--initial-cluster=[^ ]*|--initial-cluster=cp-1=${cluster.member('cp-1').peerUrl}|`;
		await cluster.hosts.run('cp-1', `sed -i '${alone}' /etc/kubernetes/etcd.yaml`);
		await startAgain('cp-1');
		await write(['stray'], ['cp-1']);
		const choice = await force();
		assert.equal(choice.code, 1, choice.stderr);
		assertNamed([...orders, 'stray'], choice.stderr);
		assertNamed(['stray'], await complete(await follow(choice, 'To keep the data of cp-[23]')));
		assert.deepEqual(await missingOf(orders), []);
	});
});
