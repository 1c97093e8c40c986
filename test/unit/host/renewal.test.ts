import assert from 'node:assert/strict';
import { commandWriter, type CommandAccess } from '../../../src/app/command-writer.ts';
import { writeSteps } from '../../../src/engine/commands.ts';
import { renewalSteps } from '../../../src/host/renewal.ts';
import type { Step } from '../../../src/model/action.ts';
import type { HostCertificate, HostState } from '../../../src/model/host.ts';

const authority = '/etc/kubernetes/pki/ca.crt';
const kubelet = '/var/lib/kubelet/pki/kubelet-client-current.pem';

function certificate(path: string, pair: HostCertificate['pair'] = 'matches'): HostCertificate {
	return { path, pair, isAuthority: path === authority, signedBy: [] };
}

/** Hosts by name, with their expired files. `worker` has no key of the CA. */
function stepsFor(expired: Record<string, string[]>, distribution: HostState['distribution'] = 'kubeadm'): Step[] {
	const hosts = Object.keys(expired).map(name => {
		const certificates = [certificate(authority, name === 'worker' ? 'missing' : 'matches')];
		const state: Partial<HostState> = { hostname: name, now: 0, distribution, certificates, components: [], files: [] };
		return { name, destination: `root@${name}`, state: state as HostState };
	});
	return renewalSteps(hosts, ({ name }) => (expired[name] ?? []).map(path => certificate(path)));
}

describe('renewalSteps', () => {
	it('names only the hosts with expired certificates', () => {
		const [plan] = stepsFor({ a: ['/etc/kubernetes/admin.conf'], b: [] });
		assert.deepEqual(plan?.calls?.[0]?.args, ['certs', 'renew', '--ssh', 'root@a']);
	});

	it('prints a command that reaches the hosts as the diagnosis did', () => {
		const printed = (access: CommandAccess): string | undefined =>
			writeSteps(stepsFor({ a: [kubelet] }), commandWriter({}, access))[0]?.commands?.[0];
		assert.equal(printed({ sshConfig: 'c' }), 'quorum certs renew --kubelet-only --ssh root@a --ssh-config=c --unlock');
		assert.equal(printed({ hostsFile: 'h.json' }), 'quorum certs renew --kubelet-only --hosts=h.json --unlock');
	});

	it('adds a node with the CA for the kubelet of a worker, and restarts no control plane', () => {
		const [plan] = stepsFor({ a: [], worker: [kubelet] });
		assert.deepEqual(plan?.calls?.[0]?.args, ['certs', 'renew', '--kubelet-only', '--ssh', 'root@a', 'root@worker']);
		assert.doesNotMatch(JSON.stringify(plan?.byHand), /kube-apiserver/);
	});

	for (const [name, steps, text] of [
		['an expired CA', stepsFor({ a: [authority, kubelet] }), /manual-rotation/],
		['a worker alone', stepsFor({ worker: [kubelet] }), /does not have the key/],
		['RKE2', stepsFor({ a: ['/x.crt'] }, 'rke2'), /RKE2 renews certificates at its start/],
		['a file that kubeadm does not renew', stepsFor({ a: ['/x.crt'] }), /Replace \/x.crt/],
	] as const) {
		it(`offers no plan for ${name}`, () => {
			assert.deepEqual(new Set(steps.map(({ kind }) => kind)), new Set(['manual']));
			assert.match(steps[0]?.text ?? '', text);
		});
	}
});
