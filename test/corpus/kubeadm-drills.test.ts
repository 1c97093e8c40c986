import { describePart } from './describe-part.ts';

describePart('kubeadm-drills', {
	'a fault with several accesses': 20,
	'a title from two logs': 3,
	'no fault': 6,
	'a proposed edit': 10,
	'a log of kube-proxy': 20,
	'an unknown error of etcd': 1,
	'an unknown error of kube-apiserver': 1,
	'an unknown error of kube-controller-manager': 1,
	'an unknown error of kube-scheduler': 1,
	'an unknown error of coredns': 1,
	'an unknown error of kube-proxy': 1,
});
