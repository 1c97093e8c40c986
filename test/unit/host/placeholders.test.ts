import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { lint } from '../../../src/config/lint/lint.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/report.ts';
import { hasNewSecret, hideSecrets, restoreSecrets } from '../../../src/host/mask/placeholders.ts';
import { alphabets, randomWord } from '../../support/fake-tokens.ts';
import { leftOfSecret, plant, secretKinds, secretsInFiles } from '../../support/secret-kinds.ts';

const placeholder = /__secret_[\da-f]{8}__/g;
const fixture = name => readFileSync(join(import.meta.dirname, '..', '..', 'fixtures', 'config-silent', name), 'utf8');

describe('Placeholders in the file of a node', () => {
	const file = { host: 'cp-1', path: '/etc/default/etcd' };
	const original = 'ETCD_NAME=cp-1\nETCD_INITIAL_CLUSTER_TOKEN=first-zq9\nDB_PASSWORD=second-zq9\n';
	const hidden = hideSecrets(file, original);
	const [token, password] = hidden.match(placeholder);

	for (const [path, forms] of Object.entries(secretsInFiles)) {
		it(`hide each secret and nothing else, with any line end: ${path}`, () => {
			const file = { host: 'cp-1', path };
			for (const end of ['\n', '\r\n']) {
				const texts = forms.map(form => `${plant(form)}\n`.replaceAll('\n', end));
				assert.deepEqual(
					texts.map(text => hideSecrets(file, text).replace(placeholder, '§')),
					forms.map(([text]) => `${text}\n`.replaceAll('\n', end)),
				);
				assert.deepEqual(
					texts.map(text => restoreSecrets(file, hideSecrets(file, text), text)),
					texts,
				);
			}
		});
	}

	it('hide each kind of secret in a comment', () => {
		for (const path of ['/etc/default/etcd', '/etc/etcd/etcd.yaml']) {
			const texts = Object.values(secretKinds).flatMap(forms => forms.map(form => `# ${plant(form)}\n`));
			assert.deepEqual(
				texts.flatMap(text => hideSecrets({ host: 'cp-1', path }, text).match(leftOfSecret) ?? []),
				[],
			);
		}
	});

	it('hide each line of a key', () => {
		const key = ['-----BEGIN PRIVATE KEY-----', 'azq9', 'bzq9', '-----END PRIVATE KEY-----'];
		const text = `key: |\n${key.map(line => `  ${line}\n`).join('')}name: a\n`;
		const shown = hideSecrets({ host: 'cp-1', path: '/a.yaml' }, text);
		assert.equal(shown.replace(placeholder, '§'), 'key: |\n  §\n  §\n  §\n  §\nname: a\n');
	});

	it('show all other values', () => {
		const text = [
			'authorization: {mode: Webhook}',
			'command: [kube-apiserver, --authorization-modes=Node, --enable-bootstrap-token-auth=true]',
			'args: ["--token-auth-file=/etc/tokens.csv", "--auth-token=simple", "--initial-cluster-token=$(TOKEN)"]',
			'tlsCipherSuites: [TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256]',
			'featureGates: {RotateKubeletServerCertificate: true, ServiceAccountTokenJTI: true}',
			'automountServiceAccountToken: false',
			'path: /health?exclude=NOSPACE&serializable=true',
			`image: registry.k8s.io/etcd:3.6.5-0@sha256:${randomWord('image', 64, alphabets.hex)}`,
			'# This flag is gone (removed) in 1.30.',
			fixture('kubelet-defaults.yaml'),
		].join('\n---\n');
		const file = { host: 'cp-1', path: '/a.yaml' };
		assert.equal(hideSecrets(file, text), text);
		assert.equal(restoreSecrets(file, text, text), text);
	});

	it('get no marker of lint', () => {
		const findingsIn = (path, text) =>
			findingsOf(lint([{ path, text }], { settings: defaultSettings, targets: {}, now: 0 }).report).map(
				({ check, location }) => `${check}:${location?.line}`,
			);
		const proxy = 'https://app:zq9@proxy.example';
		for (const [path, text] of [
			['etcd.env', `${fixture('etcd.env')}ETCD_DISCOVERY_PASSWORD=zq9\nETCD_DISCOVERY_PROXY=${proxy}\n`],
			['etcd.service', fixture('etcd.service').replace(/^\[Service\]/m, `$&\nEnvironment=HTTPS_PROXY=${proxy}`)],
			[
				'etcd-pod.yaml',
				fixture('etcd-pod.yaml').replace(
					/^ *- --name=.*/m,
					line => `${line}\n${line.replace(/name=.*/, 'initial-cluster-token=zq9')}`,
				),
			],
			['kube-apiserver.yaml', fixture('kube-apiserver.yaml').replace('etcd-servers=https://', '$&app:zq9@')],
			['etcd.conf.yml', `${fixture('etcd.conf.yml')}discovery-proxy: ${proxy}\n`],
		]) {
			const shown = hideSecrets({ host: 'cp-1', path }, text);
			assert.notEqual(shown, text, path);
			const before = findingsIn(path, text);
			assert.deepEqual(
				findingsIn(path, shown).filter(each => !before.includes(each)),
				[],
				path,
			);
		}
	});

	it('are restored after lines are moved, copied and deleted', () => {
		const characters = `${alphabets.mixed}$&!*/+=.:`;
		for (let seed = 0; seed < 200; seed++) {
			const secret = name => `zq9${randomWord(`${name}${seed}`, 1 + (seed % 30), characters)}`;
			const lines = ['A_TOKEN=§', 'A_TOKEN="§"', 'ETCD_NAME=cp-1', '# B_PASSWORD=§', 'PROXY=http://a:§@proxy', ''].map(
				(line, index) => plant([line, secret(index)]),
			);
			const shown = hideSecrets(file, lines.join('\n')).split('\n');
			const order = [...randomWord(`order${seed}`, 8, '012345')];
			const pick = from => order.map(index => from[index]).join('\n');
			assert.doesNotMatch(shown.join('\n'), /zq9/, `seed ${seed}`);
			assert.equal(restoreSecrets(file, pick(shown), lines.join('\n')), pick(lines), `seed ${seed}`);
			assert.doesNotMatch(hideSecrets(file, pick(lines), lines.join('\n')), /zq9/, `seed ${seed}`);
		}
	});

	it('are refused with any character deleted, changed or added, and if they are cut', () => {
		for (let at = 0; at < token.length; at++) {
			const [start, end] = [token.slice(0, at), token.slice(at)];
			const cut = [start, end].filter(part => part.length > 5 && part !== token);
			const split = at > 0 ? [`${start} ${end}`] : [];
			for (const damaged of [start + end.slice(1), `${start}x${end.slice(1)}`, `${start}x${end}`, ...split, ...cut]) {
				assert.throws(
					() => restoreSecrets(file, hidden.replace(token, damaged), original),
					/line 2 is damaged/,
					damaged,
				);
			}
		}
	});

	it('are refused from another file or node', () => {
		for (const other of [
			{ ...file, host: 'cp-2' },
			{ ...file, path: '/etc/etcd.env' },
		]) {
			assert.throws(
				() => restoreSecrets(file, hideSecrets(other, original), original),
				/line 2 is damaged, or is not from \/etc\/default\/etcd on cp-1/,
			);
		}
	});

	it('refuse the masks of read-only views', () => {
		for (const mask of ['__removed__', '__removed3__', '(removed)', '(removed 2)']) {
			assert.throws(() => restoreSecrets(file, hidden.replace('cp-1', mask), original), /Line 1 has .*read-only view/);
		}
	});

	it('stay the same when other lines or the secret change', () => {
		const changed = `B_TOKEN=other\n${original.replace('first', 'third')}`;
		assert.deepEqual(hideSecrets(file, changed).match(placeholder).slice(1), [token, password]);
	});

	it('show that a secret was typed, without its value', () => {
		const edited = hidden.replace(token, 'typed-zq9');
		const after = restoreSecrets(file, edited, original);
		assert.equal(after, original.replace('first', 'typed'));
		for (const text of [edited, after]) {
			const shown = hideSecrets(file, text, original);
			assert.equal(shown, hidden.replace(token, '__secret_new_1__'));
			assert.ok(hasNewSecret(shown));
			assert.throws(() => restoreSecrets(file, shown, original), /Line 2 had a secret that you typed/);
		}
		assert.ok(!hasNewSecret(hideSecrets(file, original.replace('cp-1', 'cp-2'), original)));
	});

	it('hide a secret whose name an edit has changed', () => {
		const after = original.replace('DB_PASSWORD', 'DB');
		assert.equal(hideSecrets(file, after, original), hidden.replace('DB_PASSWORD', 'DB'));
	});
});
