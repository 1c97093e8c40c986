import assert from 'node:assert/strict';
import { isSuppressed, locate } from '../../../../src/config/parse/index.ts';
import { etcdPod, flag, found, setOf } from './sample.ts';

const quota = flag('quota-backend-bytes');
const config = 'name: a\ninitial-cluster: x\ndata-dir: /a\n';

describe('A missing flag', () => {
	it('is marked where it would go, and not at another flag', () => {
		const unit = '[Service]\nExecStart=/usr/bin/etcd --name=a --data-dir=/a\n';
		const compose =
			'services:\n  a:\n    image: etcd\n    environment: {ETCD_NAME: a}\n    command: etcd --data-dir=/a\n';
		assert.equal(found(quota, { f: etcdPod('--name=a', '--data-dir=/a') }), 'f:8:5-12 command?');
		assert.equal(found(quota, { f: unit }), 'f:2:1-10 ExecStart?');
		assert.equal(found(quota, { f: compose }), 'f:5:5-12 command?');
		assert.equal(found(quota, { f: config }), 'f:4:1-1 ?');
		assert.equal(found(quota, { f: 'ETCD_NAME=a\nETCD_DATA_DIR=/a\n' }), 'f:3:1-1 ?');
	});

	it('is suppressed by a comment there, or at any word of the command', () => {
		const comment = '# quorum-ignore: etcd/quota-near-limit';
		const isSilent = (text: string) => {
			const set = setOf({ f: text });
			const place = locate(quota, set);
			assert.ok(place);
			return isSuppressed('etcd/quota-near-limit', place, set);
		};
		const pod = etcdPod('--name=a', '--data-dir=/a');
		for (const word of ['command:', '- etcd', '--data-dir=/a']) {
			assert.ok(isSilent(pod.replace(word, `${word} ${comment}`)), word);
		}
		assert.ok(isSilent(`${comment}\n${config}`));
		assert.ok(isSilent(`${config}${comment}\n`));
		assert.ok(!isSilent(pod.replace('spec:', `spec: ${comment}`)));
	});
});
