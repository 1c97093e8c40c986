import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findAddressLeak } from '../../../src/kubernetes/steps/leaked-addresses.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const message = 'failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254';

describe('A range without free pod addresses', () => {
	it('has leaked only if few pods use it', () => {
		assert.match(findAddressLeak(message, 'worker-1', 5).evidence, /has 254 addresses, and pods on worker-1 use 5/);
		assert.equal(findAddressLeak(message, 'worker-1', 200), undefined);
		assert.equal(findAddressLeak('no IP addresses available', 'worker-1', 5), undefined);
	});

	// The command is for Linux hosts. A shell function is the double of crictl.
	(process.platform === 'linux' ? it : it.skip)('lists only the files of dead sandboxes', () => {
		const folder = makeTempDir('addresses');
		const files = { '10.244.1.2': 'aaa\r\neth0', '10.244.1.3': 'bbb\r\neth0', '10.244.1.4': 'ccc\r\neth0', lock: '' };
		mkdirSync(join(folder, 'pods'));
		Object.entries(files).forEach(([name, text]) => writeFileSync(join(folder, 'pods', name), text));
		const [{ args }] = findAddressLeak(message, 'worker-1', 5).steps[0].calls;
		const list = (crictl: string) => {
			const script = `crictl() { ${crictl}; }; ${args.at(-2).replace('/var/lib/cni/networks', '.')}`;
			return spawnSync('sh', ['-c', script, args.at(-1)], { cwd: folder, encoding: 'utf8' }).stdout;
		};
		assert.equal(list('echo aaa; echo ccc'), './pods/10.244.1.3\n');
		assert.deepEqual([list('false'), list('true')], ['', '']);
	});
});
