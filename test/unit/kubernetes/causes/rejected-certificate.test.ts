import assert from 'node:assert/strict';
import { judgeRecorded } from '../../../support/judged-drills.ts';

describe('A controller that the API server does not accept, seen with a kubeconfig', () => {
	const expiry = /certificate has expired or is not yet valid/g;
	const otherCa = (line: string) => line.replaceAll(expiry, 'certificate signed by unknown authority');

	/** The recording has an expired certificate. An edit of the API server's log makes it a model of another fault. */
	function findCause(edit: (line: string) => string[]) {
		const { causes } = judgeRecorded('kubeadm-4-011/kubeconfig', ({ systemLogs }) => {
			const log = systemLogs.find(({ pod }) => pod === 'kube-apiserver-cp-1');
			log.lines = log.lines.flatMap(line => (line.includes('Unable to authenticate') ? edit(line) : line));
		});
		return causes[0];
	}

	it('has its expired certificate named, with the renewal on its node', () => {
		const { because, steps } = findCause(line => [line]);
		assert.match(because, /certificate in \/etc\/kubernetes\/controller-manager\.conf as expired/);
		assert.equal(steps[0].host, 'cp-1');
		assert.match(JSON.stringify(steps[0]), /certs.{1,3}renew/);
	});

	it('has a certificate of another CA named, without a renewal', () => {
		const { because, steps } = findCause(line => [otherCa(line)]);
		assert.match(because, /does not trust the CA .* \/etc\/kubernetes\/controller-manager\.conf/);
		assert.doesNotMatch(JSON.stringify(steps), /renew/);
	});

	it('gets no reason if the API server logs none, or two', () => {
		assert.match(findCause(() => []).because, /does not accept the credentials/);
		assert.match(findCause(line => [line, otherCa(line)]).because, /does not accept the credentials/);
	});
});
