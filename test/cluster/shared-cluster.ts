import { cluster } from '../support/kubeadm-cluster.ts';

export { cluster, type NodeName } from '../support/kubeadm-cluster.ts';

after(function () {
	this.timeout(60_000);
	return cluster.stop();
});
