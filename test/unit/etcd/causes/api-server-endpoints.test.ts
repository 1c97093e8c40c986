import assert from 'node:assert/strict';
import cause from '../../../../src/causes/etcd/access/api-server-endpoints.ts';
import { endpoints, except, factsOf, silent } from '../../../support/facts.ts';
import { kubeObjectOf, listingOf } from '../../../support/kubernetes-facts.ts';

describe('etcd/api-server-endpoints', () => {
	const [one = '', all] = [endpoints[1], endpoints.join(',')];
	function evidenceOf(inFile: string, ...running: string[]): string {
		const metadata = { name: 'a', namespace: 'kube-system', labels: { component: 'kube-apiserver' } };
		const pods = running.map(value =>
			kubeObjectOf('v1', 'Pod', metadata, { spec: { containers: [{ command: [`--etcd-servers=${value}`] }] } }),
		);
		const facts = factsOf({
			statuses: except(factsOf().statuses, 1, silent(1)),
			manifests: [{ document: 'a', component: 'kube-apiserver', flags: { 'etcd-servers': inFile } }],
			pods: listingOf(...pods),
		});
		return [...cause.find(facts, [])].flatMap(({ evidence }) => evidence).join(' ');
	}

	it('believes the running pod, and names the file if that is the only source', () => {
		assert.match(evidenceOf(all, one), /^--etcd-servers is /);
		assert.equal(evidenceOf(one, all), '');
		assert.match(evidenceOf(one), /^The file sets --etcd-servers/);
	});
});
