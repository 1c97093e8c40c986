import assert from 'node:assert/strict';
import { findings } from '../lint-of.ts';

function pod(container: string): string {
	return `apiVersion: v1
kind: Pod
metadata: {name: etcd}
spec:
  hostNetwork: true
  volumes: [{name: data, hostPath: {path: /var/lib/etcd}}]
  containers:
  - name: etcd
    image: registry.k8s.io/etcd:3.6.8-0
    volumeMounts: [{name: data, mountPath: /var/lib/etcd}]
    ${container}
`;
}

const count = (check, text) => findings(text).filter(each => each.check === `config/${check}`).length;

describe('the settings of a container', () => {
	it('lack a flag that is not in its command', () => {
		assert.equal(count('static-pod-volume-missing', pod('command: [sh, -c, "exec etcd --name=a"]')), 1);
	});

	for (const container of [
		'command: [sh, -c, ". /etc/etcd.env; exec etcd --name=a"]',
		'command: [sh, -c, "export ETCD_DATA_DIR=/var/lib/etcd\\nexec etcd --name=a"]',
		'command: [sh, -c, "exec etcd --name=a $EXTRA_ARGS"]',
		'command: [etcd, --name=a]\n    env: ${VARIABLES}',
	]) {
		it(`can have further flags with ${container.replace(/\n */, ' ')}`, () => {
			assert.equal(count('static-pod-volume-missing', pod(container)), 0);
		});
	}

	it('are not those of a member for a proxy', () => {
		assert.deepEqual(findings(pod('command: [etcd, grpc-proxy, start, --endpoints=a:2379]')), []);
	});

	it('get one marker for the listen URL and the advertised URL with plain HTTP', () => {
		const urls = '"--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://a:2379"';
		assert.equal(count('etcd-plain-http', pod(`command: [etcd, ${urls}]`)), 1);
	});
});
