import { join } from 'node:path';
import { ensureEtcd } from '../../scripts/setup/etcd.mjs';
import { run } from '../../scripts/setup/exec.mjs';
import { cluster } from '../support/kubeadm-cluster.ts';
import { labScript, onNode, untilNodeWorks } from './lab-node.ts';

/** Follows the Kubernetes manual on cp3 alone: restores a snapshot to a new folder, and points the manifest there. */
export async function restoreAlone(): Promise<void> {
	const { etcdctl, etcdutl } = await ensureEtcd('3.6');
	const [snapshot, folder] = ['snapshot.db', 'restored'].map(name => join(cluster.dataDir('cp3'), name));
	const save = ['--endpoints', 'https://10.77.0.11:2379', ...cluster.certificates, 'snapshot', 'save', snapshot];
	await run(labScript, ['net', etcdctl, ...save]);
	await run(etcdutl, ['snapshot', 'restore', snapshot, '--data-dir', folder]);
	await onNode(
		'cp3',
		`save; sleep 5; rm /var/lib/etcd/snapshot.db; mv /var/lib/etcd/restored /var/lib/etcd-restored
		sed -i 's|^      path: /var/lib/etcd$|&-restored|' manifests/etcd.yaml
		within 90 "logged etcd 'cluster ID mismatch' && k get --raw /readyz"`,
	);
}

/** Starts cp3 with its former data. */
export async function undoRestore(): Promise<void> {
	await onNode('cp3', 'restore; rm -rf /var/lib/etcd-restored kube-apiserver.yaml.stopped; systemctl start kubelet');
	await untilNodeWorks('cp3');
}
