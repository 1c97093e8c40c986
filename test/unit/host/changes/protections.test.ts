import assert from 'node:assert/strict';
import { proposeHostPutBack } from '../../../../src/app/states/sources/host-put-back.ts';
import { turnsProtectionOff } from '../../../../src/host/changes/propose/protections.ts';
import { keptFolder, readDrill } from '../../../drills/store.ts';

describe('A change of a setting', () => {
	const off = [
		['--listen-metrics-urls', 'https://10.0.0.1:2381', 'http://127.0.0.1:2381'],
		['--listen-metrics-urls', 'https://10.0.0.1:2381', undefined],
		['--etcd-servers', 'htps://10.0.0.1:2379', 'http://10.0.0.1:2379'],
		['--initial-cluster', 'a=https://a:1,b=http://b:1', 'a=http://a:1,b=http://b:1'],
		['--peer-trusted-ca-file', '/ca.crt', undefined],
		['--etcd-cafile', '/ca.crt', ''],
		['--client-cert-auth', 'ture', 'false'],
		['--peer-client-cert-auth', 'true', undefined],
		['--anonymous-auth', 'false', undefined],
		['authentication.anonymous.enabled', undefined, 'true'],
		['--authorization-mode', 'Node,RBAC', undefined],
		['authorization.mode', 'Webhook', 'AlwaysAllow'],
	] as const;
	for (const [key, before, after] of off) {
		it(`turns a protection off: ${key} from ${before} to ${after}`, () => {
			assert.equal(turnsProtectionOff(key, before, after), true);
			assert.equal(turnsProtectionOff(key, after, before), false);
		});
	}

	it('turns TLS off for one URL, also if it turns it on for another', () => {
		assert.equal(turnsProtectionOff('--listen-client-urls', 'https://a:1,http://b:1', 'http://a:1,https://b:1'), true);
	});

	it('turns none off if it corrects a URL or a path', () => {
		assert.equal(turnsProtectionOff('--listen-client-urls', 'https://a:1,htp://b:1', 'https://a:1,http://b:1'), false);
		assert.equal(turnsProtectionOff('--listen-client-urls', 'hosts:2379', 'http://10.0.0.1:2379'), false);
		assert.equal(turnsProtectionOff('--cert-file', '/a.ctr', '/a.crt'), false);
	});
});

describe('A guess', () => {
	/** Whether a recorded file would be put back after this edit. */
	function isPutBack(drill: string, part: string, edit: (text: string) => string): boolean {
		const [host] = JSON.parse(readDrill(keptFolder, drill).evidence['ssh'].recording ?? '').facts.hosts;
		const file = host.state.files.find(({ path }) => path.endsWith(part));
		const text = edit(file.text);
		const files = host.state.files.map(each => (each === file ? { ...file, text } : each));
		const before = {
			name: file.path,
			text: file.text,
			components: [part.includes('etcd') ? 'etcd' : 'kube-apiserver'],
		};
		const after = { ...before, text };
		const difference = { source: 'hosts', node: host.name, before, after, item: after, since: 0 } as const;
		return proposeHostPutBack(difference, { hosts: [{ ...host, state: { ...host.state, files } }] }) !== undefined;
	}
	const etcd = (edit: (text: string) => string) => isPutBack('etcd-1-007', 'etcd.conf.yml', edit);
	const server = (from: string, to: string) =>
		isPutBack('kubeadm-1-009', 'kube-apiserver.yaml', text => text.replace(from, to));
	const withTls = (text: string) => text.replace('listen-client-urls: http:', 'listen-client-urls: https:');
	const invalid = (text: string) => `${text}log-level: [\n`;

	it('puts no http back, also if the file is no longer valid', () => {
		assert.equal(etcd(withTls), false);
		assert.equal(
			etcd(text => invalid(withTls(text))),
			false,
		);
		assert.equal(etcd(invalid), true);
	});

	it('takes no authentication back, but another authorizer and another setting', () => {
		assert.equal(server('- --secure-port', '- --anonymous-auth=false\n    - --secure-port'), false);
		assert.equal(server('--authorization-mode=Node,RBAC', '--authorization-config=/etc/kubernetes/a.yaml'), true);
		assert.equal(server('--secure-port=6443', '--secure-port=8443'), true);
	});
});
