import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const cluster = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.34.1\n';
const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';
const old = `${cluster.replace('beta4', 'beta3')}apiServer:\n  extraArgs:\n    audit-log-maxage: "30"\n`;

describe('quorum lint in a folder of files', () => {
	let folder: string;
	beforeEach(() => (folder = makeTempDir('lint')));
	afterEach(() => removeTempDir(folder));

	function write(files: Readonly<Record<string, string>>): void {
		for (const [path, text] of Object.entries(files)) {
			mkdirSync(dirname(join(folder, path)), { recursive: true });
			writeFileSync(join(folder, path), text);
		}
	}
	const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
	const codeOf = async (...args: string[]): Promise<number> => (await runInProcess(['lint', ...args], folder)).code;

	const hosts = '[{ "host": "cp-1" }]\n';
	const unreadable: Readonly<Record<string, readonly [path: string, text: string]>> = {
		'JSON with a comment': ['hosts.json', `// Rack 1\n${hosts}`],
		'JSON in a fence': ['nodes.json', `\`\`\`json\n${hosts}\`\`\`\n`],
		'empty JSON': ['nodes.json', ''],
		'an encrypted file': ['vault.yaml', '$ANSIBLE_VAULT;1.1;AES256\n3132\n'],
	};
	for (const [name, [path, text]] of Object.entries(unreadable)) {
		it(`exits with 2 for ${name}, only if it is named`, async () => {
			write({ 'kubeadm.yaml': cluster, [path]: text });
			const { code, stdout } = await runInProcess(['lint', '--format', 'json', 'kubeadm.yaml', path], folder);
			assert.equal(code, 2);
			assert.ok(JSON.parse(stdout).uncheckedFiles.some((line: string) => line.includes(path)));
			assert.equal(await codeOf(path), 2);
			assert.equal(await codeOf('.'), 0);
		});
	}

	it('exits with 2 if no file was checked', async () => {
		write({ 'web/values.yaml': 'replicas: 2\n', 'kubeadm.yaml': cluster });
		assert.equal(await codeOf('web'), 2);
		assert.equal(await codeOf('web/values.yaml'), 2);
		assert.equal(await codeOf('--exclude', 'kubeadm.yaml', 'kubeadm.yaml'), 2);
		assert.equal(await codeOf('web/values.yaml', 'kubeadm.yaml'), 0);
		assert.equal(await codeOf('--fail-on', 'never', 'web'), 0);
		assert.equal(await codeOf('--allow-unrelated', 'web'), 0);
	});

	it('fails a hook for a hosts file that is not JSON', async () => {
		write({ 'hosts.json': `// Rack 1\n${hosts}` });
		assert.equal(await codeOf('--allow-unrelated', 'hosts.json'), 2);
	});

	it('moves a comment below the separator at which a script cuts the file', async () => {
		const documents = `${cluster}---\n${kubelet}`;
		const script = "awk '/^---/ { on = 1 } on' kubeadm.yaml\n";
		write({ 'kubeadm.yaml': `# Rack 1\n\n# Staging\n---\n${documents}`, 'render.sh': script });
		assert.equal(await codeOf('.'), 1);
		assert.equal(await codeOf('--fix', '.'), 0);
		const rendered = execFileSync('sh', ['render.sh'], { cwd: folder, encoding: 'utf8' });
		assert.equal(rendered, `---\n# Rack 1\n\n# Staging\n${documents}`);
	});

	const scripts: Readonly<Record<string, string>> = {
		sed: 'sed -i \'s/audit-log-maxage: .*/audit-log-maxage: "7"/\' kubeadm.yaml\n',
		'yq, by a variable': 'FILE=./kubeadm.yaml\nyq -i \'.clusterName = "a"\' "${FILE}"\n',
		'awk, on a copy': "cp kubeadm.yaml /tmp/a.yaml\nawk '!/maxage/' \\\n  /tmp/a.yaml\n",
		'more lines': 'echo \'    v: "2"\' >>kubeadm.yaml\n',
	};
	for (const [name, script] of Object.entries(scripts)) {
		it(`changes no file that a script edits with ${name}`, async () => {
			const text = `${old}clusterName: 1\n`;
			write({ 'kubeadm.yaml': text, 'install.sh': script });
			for (const path of ['.', 'kubeadm.yaml']) {
				const { stderr } = await runInProcess(['lint', '--fix', '--migrate', path], folder);
				assert.match(stderr, /install\.sh:\d/);
				assert.equal(read('kubeadm.yaml'), text);
			}
			assert.equal(await codeOf('--fix', '--migrate', '--exclude', 'install.sh', '.'), 0);
			assert.match(read('kubeadm.yaml'), /v1beta4/);
		});
	}

	it('migrates a file that a script only gives to kubeadm', async () => {
		write({ 'kubeadm.yaml': old, 'install.sh': "sed -i '/swap/d' /etc/fstab\nkubeadm init --config kubeadm.yaml\n" });
		assert.equal(await codeOf('--migrate', '.'), 0);
		assert.match(read('kubeadm.yaml'), /v1beta4/);
	});
});
