// Recordings of the kubeadm lab. A test that passes `change` is a model: it alters their facts.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findChanges } from '../../../../src/model/changes/find-changes.ts';
import { makeSelfSignedCertificate } from '../../../../src/net/client-certificate.ts';
import { readNodeRecordings } from '../../../cluster/node-recordings.ts';
import { runInProcess } from '../../../support/run-in-process.ts';
import { makeTempDir } from '../../../support/temp-dir.ts';

const pki = '/etc/kubernetes/pki';
const certificate = (state, path: string) => state.certificates.find(each => each.path === path);
const component = (state, name: string) => state.components.find(each => each.component === name);

describe('The change of a cause on a node', () => {
	let recordings;
	before(() => (recordings = readNodeRecordings()));

	async function diagnose(name: string, change = (_state, _facts): unknown => undefined) {
		const recording = JSON.parse(recordings[name]);
		change(recording.facts.hosts[0].state, recording.facts);
		const folder = makeTempDir('changes');
		writeFileSync(join(folder, 'recording.json'), JSON.stringify(recording));
		const { stdout, stderr } = await runInProcess(
			['diagnose', '--replay', 'recording.json', '--format', 'json'],
			folder,
		);
		const [cause] = JSON.parse(stdout || assert.fail(stderr)).causes;
		return { ...cause, changes: findChanges(cause.steps) };
	}

	describe('for a certificate that does not match its key', () => {
		it('issues it again, with the names that it had', async () => {
			const { changes } = await diagnose('key-mismatch', state =>
				certificate(state, `${pki}/apiserver.crt`).certificate.names.push('api.example.com'),
			);
			assert.deepEqual(
				changes.map(({ kind, phase }) => [kind, ...phase]),
				[['remake-credentials', 'certs', 'apiserver']],
			);
			assert.ok(changes[0].settings.names.includes('api.example.com'));
		});

		const obstacles = {
			'the CA has no key': state => (certificate(state, `${pki}/ca.crt`).pair = 'missing'),
			'the CA has expired': state =>
				(certificate(state, `${pki}/ca.crt`).certificate.notAfter = '2020-01-01T00:00:00Z'),
			'another node has another CA': (state, facts) => {
				const other = structuredClone(state);
				certificate(other, `${pki}/ca.crt`).fingerprint = '00:11';
				facts.hosts.push({ name: 'cp9', state: { ...other, hostname: 'cp9', nodeName: 'cp9' } });
			},
			'the clock is wrong': state => (state.clockOffsetMs = 3_600_000),
			'the node lacks the address that it advertises': state =>
				(component(state, 'kube-apiserver').flags['advertise-address'] = '10.77.0.99'),
		};
		for (const [title, change] of Object.entries(obstacles)) {
			it(`issues nothing if ${title}`, async () => {
				const { changes, action } = await diagnose('key-mismatch', change);
				assert.deepEqual(changes, []);
				assert.doesNotMatch(action, /kubeadm init/);
			});
		}
	});

	for (const name of ['ca.key', 'sa.key', 'etcd/ca.key']) {
		it(`never creates ${name}`, async () => {
			const { because, changes } = await diagnose('key-mismatch', state => {
				certificate(state, `${pki}/apiserver.crt`).pair = 'matches';
				const { paths } = component(state, 'kube-apiserver');
				paths.push({ namedBy: 'service-account-signing-key-file', path: `${pki}/${name}`, found: 'nothing' });
			});
			assert.match(because, /key does not exist/);
			assert.deepEqual(changes, []);
		});
	}

	it('restores a replaced certificate of the CA from a kubeconfig, unless that one has signed nothing', async () => {
		const der = new X509Certificate((await makeSelfSignedCertificate('kubernetes')).cert).raw.toString('base64');
		const damage = (hasSigned: boolean) => state => {
			const path = `${pki}/ca.crt`;
			const leaves = state.certificates.filter(each => !each.isAuthority && each.signedBy.includes(path));
			leaves.forEach(each => Object.assign(each, { signedBy: [], pair: 'matches' }));
			certificate(state, path).pair = 'differs';
			const otherAuthority = { der, signed: hasSigned ? leaves.map(each => each.path) : [] };
			state.kubeconfigs.forEach(each => Object.assign(each, { trusts: [], otherAuthority }));
		};
		const { changes, action } = await diagnose('key-mismatch', damage(true));
		assert.deepEqual(
			changes.map(change => [change.kind, change.der]),
			[['restore-authority', der]],
		);
		assert.ok(action.includes(der.slice(64, 128)), action);
		assert.deepEqual((await diagnose('key-mismatch', damage(false))).changes, []);
	});

	it('starts and enables a kubelet that was turned off', async () => {
		const { changes, action } = await diagnose(
			'kubelet-off',
			state => (component(state, 'kubelet').unit.enabled = 'disabled'),
		);
		assert.deepEqual(
			changes.map(({ kind, components }) => [kind, components]),
			[['run-service', ['kubelet']]],
		);
		assert.match(action, /systemctl enable kubelet.*systemctl start kubelet/s);
	});

	it('moves a manifest back only if it was seen beside the folder', async () => {
		assert.deepEqual((await diagnose('manifest-moved')).changes, []);
		const { changes } = await diagnose('manifest-moved', state => {
			const missing = state.components.filter(each => each.supervisor === 'static-pod' && each.manifests.length === 0);
			state.parkedManifests = missing.map(each => `/etc/kubernetes/${each.component}.yaml`);
		});
		assert.deepEqual(
			changes.map(({ into, isReturn }) => [into, isReturn]),
			[['/etc/kubernetes/manifests', true]],
		);
	});

	describe('for the copy of a manifest', () => {
		const withLines = (ofOriginal: string, ofCopy: string) => state => {
			const { manifests } = state.components.find(each => each.manifests.length > 1);
			const [original, copy] = manifests.map(path => state.files.find(file => file.path === path));
			const [text, flag] = [original.text, /^ +- --.*\n/m];
			original.text = text.replace(flag, `$&    - ${ofOriginal}\n`);
			copy.text = text.replace(flag, `$&    - ${ofCopy}\n`);
		};

		it('moves it away', async () => {
			const [{ kind, into }] = (await diagnose('copy', withLines('--v=2', '--v=3'))).changes;
			assert.equal(kind, 'move-manifests');
			assert.match(into, /^\/etc\/kubernetes\/manifest-copies-\d+$/);
		});

		for (const lines of [
			['--etcd-prefix=/a', '--etcd-prefix=/b'],
			['--authorization-mode=AlwaysAllow', '--v=2'],
		] as const) {
			it(`leaves that to a person if the original has ${lines[0]}`, async () => {
				const { changes, action } = await diagnose('copy', withLines(...lines));
				assert.deepEqual(changes, []);
				assert.match(action, /Move the copy out/);
			});
		}
	});

	it('searches a full disk from its root, and not from a bind mount', async () => {
		const { action, evidence } = await diagnose('healthy', (state, facts) => {
			const node = facts.nodes.objects.find(({ metadata }) => metadata.name === state.nodeName);
			node.status.conditions.find(({ type }) => type === 'DiskPressure').status = 'True';
			state.disks.filter(({ mountPoint }) => mountPoint !== '/run').forEach(disk => (disk.inodes.available = 50_000));
			state.disks.reverse();
		});
		assert.match(action, /du -x --inodes --max-depth=2 \/`/);
		assert.doesNotMatch(evidence.join('\n'), /(\/\S*) on \S+ contains \1\./);
	});
});
