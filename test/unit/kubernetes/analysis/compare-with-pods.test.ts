import assert from 'node:assert/strict';
import { formatChanges } from '../../../../src/config/kubeadm/render-text.ts';
import { compareWithPods } from '../../../../src/kubernetes/analysis/compare-with-pods.ts';
import {
	address,
	apiServer,
	cluster,
	clusterOfVersion,
	etcd,
	file,
	init,
	manager,
	render,
} from '../../config/kubeadm/files.ts';

/** Doubles of mirror pods, made from the model. `test/servers/kubeadm` compares with the manifests of real kubeadm. */
function podsOn(nodeName: string, ip: string, text = cluster()) {
	const { components } = render(file(init(address(ip), `nodeRegistration: {name: ${nodeName}}`), text));
	return components.map(({ name, image, flags, volumes }) => {
		const mounted = volumes.filter(({ isOptional }) => !isOptional);
		const container = {
			image: image.value.replace('<patch>', '8-0'),
			command: [name, ...flags.map(flag => `--${flag.name}=${flag.value}`)],
			volumeMounts: mounted.map(each => ({ name: each.name, mountPath: each.mountPath, readOnly: each.isReadOnly })),
		};
		const labels = { component: name, tier: 'control-plane' };
		return {
			apiVersion: 'v1',
			kind: 'Pod',
			metadata: { name: `${name}-${nodeName}`, namespace: 'kube-system', uid: '', labels },
			spec: {
				nodeName,
				containers: [container],
				volumes: mounted.map(each => ({ name: each.name, hostPath: { path: each.hostPath } })),
			},
		};
	});
}

const twoNodes = (text?: string) => [...podsOn('cp-1', '192.0.2.1', text), ...podsOn('cp-2', '192.0.2.2', text)];
const changes = (text, pods = twoNodes()) =>
	compareWithPods(render(text), pods).map(node => node.changes.map(({ name, from, to }) => `${name}: ${from} > ${to}`));

describe('a kubeadm file compared to running pods', () => {
	it('changes nothing by values of one node, or values that are not known', () => {
		assert.deepEqual(changes(cluster()), [[], []]);
		assert.deepEqual(changes(file(init(address('192.0.2.1'), 'nodeRegistration: {name: cp-1}'), cluster())), [[], []]);
		assert.deepEqual(changes(cluster('certificatesDir: ${PKI}')), [[], []]);
	});

	it('keeps the empty flags of a node with an external CA', () => {
		assert.deepEqual(changes(cluster(), twoNodes(cluster(manager({ 'cluster-signing-key-file': '' })))), [[], []]);
	});

	it('changes a setting of a node only on that node', () => {
		const text = file(init('localAPIEndpoint: {advertiseAddress: 192.0.2.2, bindPort: 443}'), cluster());
		assert.deepEqual(changes(text), [[], ['secure-port: 6443 > 443']]);
	});

	it('shows added, removed and changed flags, images and volumes', () => {
		const running = podsOn('cp-1', '192.0.2.1', cluster(etcd({ 'log-level': 'warn' })));
		const text = clusterOfVersion(
			'v1.36.4',
			apiServer({ v: '2' }),
			'scheduler: {extraVolumes: [{name: a, hostPath: /a, mountPath: /b}]}',
		);
		const shown = formatChanges(compareWithPods(render(text), running));
		assert.match(shown, /- etcd --log-level=warn\n/);
		assert.match(shown, /\+ kube-apiserver --v=2 +# line 4\n/);
		assert.match(shown, /- kube-scheduler image: \S+v1.36.3\n.*\+ kube-scheduler image: \S+v1.36.4/);
		assert.match(shown, /\+ kube-scheduler volume a: \/a -> \/b/);
	});

	it('shows no secret of a pod', () => {
		const pods = twoNodes();
		pods[0]?.spec.containers[0]?.command.push('--discovery-password=s3cr3t');
		assert.deepEqual(changes(cluster(), pods), [['discovery-password: (removed) > undefined'], []]);
	});
});
