import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import certificateFileExpired from '../../../src/config/checks/security/certificate-file-expired.ts';
import certificateFileNames from '../../../src/config/checks/security/certificate-file-names.ts';
import apiServerCertificateMismatch from '../../../src/kubernetes/checks/certificates/api-server-certificate-mismatch.ts';
import { explainError } from '../../../src/logs/explain.ts';
import { remedies } from '../../../src/logs/rules/remedies.ts';
import { unknownInstallation } from '../../../src/procedures/installation.ts';
import { renderRemedy } from '../../../src/procedures/remedy.ts';
import { commandsInSentence } from '../../support/printed-commands.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';
import { kubeadmOf } from './oracle.ts';

const configWith = (name: string) => `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: { advertiseAddress: 192.0.2.10 }
nodeRegistration: { name: cp-1, criSocket: 'unix:///run/none.sock' }
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.36.3
encryptionAlgorithm: ECDSA-P256
controlPlaneEndpoint: api.example:6443
apiServer: { certSANs: [${name}] }
etcd: { local: { serverCertSANs: [${name}], peerCertSANs: [${name}] } }
`;

/** `--rootfs` makes a folder the root of the file system, so the commands run as printed. None contacts a server. */
describe('Remedies that are followed with the real kubeadm', () => {
	let file: string;
	let root: string;

	const kubeadm = (...args: string[]) =>
		execFileSync(file, [...args, '--rootfs', root], { cwd: root, encoding: 'utf8', stdio: 'pipe' });
	const follow = (text: string) => {
		const command = commandsInSentence({ place: '', text }).find(({ words }) => words[0] === 'kubeadm');
		assert.ok(command, text);
		return kubeadm(...command.words.slice(1).map(word => word.replace('FILE', '/c.yaml').replace('NODE', 'worker-1')));
	};
	const pki = (name: string) => join(root, 'etc/kubernetes/pki', name);
	const certificate = (name: string) => new X509Certificate(readFileSync(pki(`${name}.crt`)));

	before(async () => {
		file = await kubeadmOf('1.36');
		root = makeTempDir('kubeadm');
		writeFileSync(join(root, 'c.yaml'), configWith('old.example'));
		kubeadm('init', 'phase', 'certs', 'all', '--config', '/c.yaml');
		writeFileSync(join(root, 'c.yaml'), configWith('new.example'));
	});
	after(() => removeTempDir(root));

	it('renew a certificate, which keeps its names', () => {
		const { serialNumber, subjectAltName } = certificate('etcd/server');
		follow(certificateFileExpired.remedy);
		assert.notEqual(certificate('etcd/server').serialNumber, serialNumber);
		assert.equal(certificate('etcd/server').subjectAltName, subjectAltName);
	});

	for (const [name, remedy] of [
		['etcd/peer', remedies.certificateNames],
		['etcd/server', certificateFileNames.remedy],
		['apiserver', apiServerCertificateMismatch.remedy],
	] as const) {
		it(`add a name to ${name}.crt, and keep the address of the node`, () => {
			const text = renderRemedy(remedy, { kind: 'kubeadm' });
			assert.match(text, /move .* aside/);
			for (const ending of ['crt', 'key']) renameSync(pki(`${name}.${ending}`), join(root, `old.${ending}`));
			follow(text);
			assert.match(certificate(name).subjectAltName ?? '', /DNS:new\.example.*IP Address:192\.0\.2\.10/);
		});
	}

	it('give the kubelet of another node its own identity and the endpoint of the cluster', () => {
		const reason = explainError('bootstrap-kubelet.conf: no such file or directory', 'kubelet');
		const { clusters, users } = parse(follow(reason?.steps(unknownInstallation)[0]?.text ?? '')) as {
			clusters: { cluster: { server: string } }[];
			users: { user: Record<string, string> }[];
		};
		const issued = new X509Certificate(Buffer.from(users[0]?.user['client-certificate-data'] ?? '', 'base64'));
		assert.equal(issued.subject, 'O=system:nodes\nCN=system:node:worker-1');
		assert.ok(issued.checkIssued(certificate('ca')));
		assert.equal(clusters[0]?.cluster.server, 'https://api.example:6443');
	});
});
