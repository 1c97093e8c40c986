import assert from 'node:assert/strict';
import { omitLostToken } from '../../../../src/host/changes/cluster-token.ts';

const variables = '/etc/default/etcd';
const unit = '/etc/systemd/system/etcd.service';
const pod = 'apiVersion: v1\nkind: Pod\nspec:\n  containers:\n    - name: etcd\n      command:\n        - etcd\n';

describe('The masked token of a cluster in an earlier file', () => {
	// The part between the braces is left out.
	const files = {
		'a variable': [variables, 'ETCD_NAME=a\n{ETCD_INITIAL_CLUSTER_TOKEN="__removed__"\n}ETCD_DATA_DIR=/d\n'],
		'an exported variable': [variables, 'export ETCD_NAME=a\n{export ETCD_INITIAL_CLUSTER_TOKEN=__removed__\n}'],
		CRLF: [variables, 'ETCD_NAME=a\r\n{ETCD_INITIAL_CLUSTER_TOKEN=__removed__\r\n}ETCD_DATA_DIR=/d\r\n'],
		'a last line without its end': [variables, 'ETCD_NAME=a\n{ETCD_INITIAL_CLUSTER_TOKEN=__removed__}'],
		'a key': ['/etc/etcd/etcd.conf.yml', 'name: a\n{initial-cluster-token: __removed__\n}initial-cluster: a=b\n'],
		'a pod': ['/etc/kubernetes/manifests/etcd.yaml', `${pod}{        - --initial-cluster-token=__removed__\n}`],
		'a flag among others': [unit, '[Service]\nExecStart=etcd {--initial-cluster-token __removed__ }--name a\n'],
		'the last flag': [unit, '[Service]\nExecStart=etcd --name=a{ \\\n  --initial-cluster-token=__removed__}\nUser=e\n'],
	};
	for (const [name, [path, text]] of Object.entries(files)) {
		it(`is left out if the file has lost it: ${name}`, () => {
			assert.equal(omitLostToken(path, text.replace(/[{}]/g, ''), ''), text.replace(/\{[^]*\}/, ''));
		});
	}

	const earlier = 'ETCD_NAME=a\nETCD_INITIAL_CLUSTER_TOKEN=__removed__\n';

	it('is left out if the file ends before its value', () => {
		assert.equal(omitLostToken(variables, earlier, 'ETCD_NAME=a\nETCD_INITIAL_CLUSTER_TOKEN="'), 'ETCD_NAME=a\n');
	});

	it('stays if the file still has a token, also on a line that is invalid', () => {
		assert.equal(omitLostToken(variables, earlier, 'export ETCD_INITIAL_CLUSTER_TOKEN=__removed__\n'), undefined);
		assert.equal(omitLostToken(variables, earlier, 'ETCD_INITIAL_CLUSTER_TOKEN: __removed__\n'), undefined);
	});
});
