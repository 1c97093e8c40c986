import assert from 'node:assert/strict';
import { judgeRecorded } from '../../../support/judged-drills.ts';

function stepsOf(edit?: (facts) => unknown): string {
	const { causes } = judgeRecorded('servers/cluster-dns-of-a-worker', edit);
	const { steps = [] } = causes.find(({ cause }) => cause === 'kubernetes/dns-address-wrong') ?? {};
	return steps.map(({ text }) => text).join('\n');
}

function moveService(facts): void {
	facts.services.objects.find(({ metadata }) => metadata.name === 'kube-dns').spec.clusterIP = '10.96.200.7';
	facts.kubeadmConfig.config.kubeletFields = { clusterDNS: '10.96.0.10' };
}

describe('The steps for a wrong address of DNS', () => {
	it('change only the kubelet that differs', () => {
		assert.match(stepsOf(), /^On .*, set clusterDNS to 10.96.0.10/);
		assert.doesNotMatch(stepsOf(), /ConfigMap/);
	});

	it('also change the ConfigMap of kubeadm if the kubelets do not agree', () => {
		assert.match(stepsOf(moveService), /^On .*\nAlso set clusterDNS to 10.96.200.7 in the ConfigMap kubelet-config/);
	});

	it('give the Service the address of all kubelets', () => {
		const keepDefault = facts => {
			moveService(facts);
			facts.hosts = JSON.parse(JSON.stringify(facts.hosts).replaceAll('10.96.0.100', '10.96.0.10'));
		};
		assert.match(stepsOf(keepDefault), /^Save the output .* to 10.96.0.10, .*\nCreate the Service again/);
	});
});
