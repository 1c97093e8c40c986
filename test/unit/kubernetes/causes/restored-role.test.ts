import assert from 'node:assert/strict';
import { judgeRecorded } from '../../../support/judged-drills.ts';

const denied = 'kubernetes/component-without-access';
/** The lab of these recordings also lacked a binding of kubeadm. */
const causesOf = (name: string, edit?: (facts) => unknown) =>
	judgeRecorded(`servers/coredns-role-${name}`, edit)
		.causes.map(({ cause }) => cause)
		.filter(cause => cause !== 'kubernetes/nodes-cannot-join');
const roleOf = facts => facts.clusterRoles.objects.find(({ metadata }) => metadata.name === 'system:coredns');

describe('A denial of CoreDNS', () => {
	/** The last denial of the recording is 2 minutes old. */
	const soonAfter = facts => (facts.now -= 80_000);

	it('ends once the denials have stopped, even if the roles cannot be read', () => {
		assert.equal(judgeRecorded('servers/coredns-role-restored', facts => delete facts.roles).exitCode, 0);
		assert.deepEqual(
			causesOf('restored', facts => delete facts.clusterRoles),
			[],
		);
	});

	it('ends as soon as its role is restored', () => {
		assert.deepEqual(causesOf('restored', soonAfter), []);
	});

	it('stays while the rule or the binding is missing, or if it was denied after the last change', () => {
		const edits = [
			facts => roleOf(facts).rules.pop(),
			facts => (facts.clusterRoleBindings.objects = []),
			facts => delete roleOf(facts).metadata.lastChange,
		];
		for (const edit of edits) {
			assert.deepEqual(
				causesOf('restored', facts => [soonAfter(facts), edit(facts)]),
				[denied],
			);
		}
	});

	it('explains an application that is not ready, if its log shows a failed lookup', () => {
		// The recording has no log of the application, so this adds its line.
		const addLog = facts => {
			const pods = facts.pods.objects.filter(({ metadata }) => metadata.name.startsWith('cart-'));
			const lines = ["wget: bad address 'web.shop.svc.cluster.local.'"];
			facts.podLogs = pods.map(({ metadata }) => ({
				namespace: 'shop',
				pod: metadata.name,
				container: 'app',
				previous: false,
				lines,
			}));
		};
		assert.deepEqual(causesOf('broken'), [denied, 'kubernetes/probe-does-not-pass']);
		assert.deepEqual(causesOf('broken', addLog), [denied]);
	});
});
