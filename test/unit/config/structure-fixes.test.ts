import assert from 'node:assert/strict';
import { offeredFix } from '../../../src/config/lint/fix-files.ts';
import { lint } from '../../../src/config/lint/lint.ts';
import { applyEdits, editsOf } from '../../../src/config/parse/index.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { options } from './lint-of.ts';

const head = (kind, version = 'v1beta4') => `apiVersion: kubeadm.k8s.io/${version}\nkind: ${kind}Configuration\n`;
const [init, cluster, join] = ['Init', 'Cluster', 'Join'].map(kind => head(kind));
const discovery = 'discovery:\n  file:\n    kubeConfigPath: /a.conf\n';

function check(text, path = 'f.yaml') {
	const { report, set } = lint([{ path, text }], options);
	return {
		found: findingsOf(report).filter(({ check }) => check !== 'config/api-version-unsupported'),
		file: set.files[0],
	};
}

/** The only finding of a text, and the text after its fix, which has none. */
function fixOnly(text, path) {
	const { found, file } = check(text, path);
	assert.equal(found.length, 1, found.map(({ message }) => message).join('\n'));
	const [{ message, fix, location }] = found;
	const offered = offeredFix(found[0], file, options);
	const after = offered && 'edits' in offered ? applyEdits(text, offered.edits) : undefined;
	assert.deepEqual(after === undefined ? [] : check(after, path).found, []);
	assert.equal(fix?.automatic, undefined);
	return { message, line: location.line, title: fix?.title, after };
}

describe('a forgotten separator', () => {
	it('is one error, and is inserted above the comments of the second document', () => {
		const [first, second] = [
			`${init}localAPIEndpoint:\n  bindPort: 6443\n`,
			`# The cluster\n${cluster}clusterName: a\n`,
		];
		assert.deepEqual(fixOnly(first + second), {
			message: 'A new document starts here, but the separator "---" is missing.',
			line: 6,
			title: 'Insert ---',
			after: `${first}---\n${second}`,
		});
	});

	it('is inserted before the fields that come before apiVersion', () => {
		const [first, second] = [`${init}timeouts: {}\r\n`, `apiServer: {}\n${cluster}`].map(each =>
			each.replace(/\r?\n/g, '\r\n'),
		);
		assert.equal(fixOnly(first + second).after, `${first}---\r\n${second}`);
	});

	it('is inserted in a ConfigMap', () => {
		const wrap = text => `apiVersion: v1\nkind: ConfigMap\ndata:\n  a: |\n${text.replace(/^(?=.)/gm, '    ')}`;
		assert.equal(fixOnly(wrap(init + cluster)).after, wrap(`${init}---\n${cluster}`));
	});

	it('leaves the mistakes of both halves visible', () => {
		const { found } = check(`${init}certificateKey: a\n${cluster}networking:\n  dnsDomain: A_B\n`);
		assert.deepEqual(found.map(({ location }) => location.line).sort(), [3, 4, 7]);
	});

	it('is named if it is malformed', () => {
		for (const separator of ['--', '----', 'timeouts:\n  discovery: 1m\n ---']) {
			assert.match(fixOnly(`${init}${separator}\n${cluster}`).message, /a separator is exactly three dashes/);
		}
	});

	it('is not claimed for a repeated kind', () => {
		const { found } = check(`${init}kind: InitConfiguration\n`);
		assert.deepEqual(
			found.map(each => each.check),
			['config/duplicate-key'],
		);
	});
});

describe('a field in the wrong section', () => {
	const moves = [
		[
			'# Calico\npodSubnet: 10.244.0.0/16 # as planned\n',
			'Move into networking',
			'networking:\n  # Calico\n  podSubnet: 10.244.0.0/16 # as planned\n',
		],
		[
			'apiServer:\n  podSubnet: 10.244.0.0/16\nnetworking: {}\n',
			'Move into networking',
			'networking: {podSubnet: 10.244.0.0/16}\n',
		],
		[
			'networking:\n  dnsDomain: a\n  clusterName: b\n',
			'Move to the top level',
			'networking:\n  dnsDomain: a\nclusterName: b\n',
		],
		['etcd:\n  dataDir: /srv/etcd\n', 'Move into etcd.local', 'etcd:\n  local:\n    dataDir: /srv/etcd\n'],
		[
			'networking:\ndnsDomain: a\npodSubnet: 10.244.0.0/16\n',
			'Move into networking',
			'networking:\n  dnsDomain: a\n  podSubnet: 10.244.0.0/16\n',
		],
		[
			'scheduler:\nextraArgs:\n- {name: v, value: "2"}\n',
			'Move into scheduler',
			'scheduler:\n  extraArgs:\n  - {name: v, value: "2"}\n',
		],
		[
			'podSubnet: 10.244.0.0/16,fd00::/56\nnetworking: {}\n',
			'Move into networking',
			'networking:\n  podSubnet: 10.244.0.0/16,fd00::/56\n',
		],
		[
			'podSubnet: "10.244.0.0/16,fd00::/56"\nnetworking: {}\n',
			'Move into networking',
			'networking: {podSubnet: "10.244.0.0/16,fd00::/56"}\n',
		],
		['apiServer: {}\ncertSANs:\n- a\n', 'Move into apiServer', 'apiServer:\n  certSANs:\n  - a\n'],
	];
	for (const [before, title, after] of moves) {
		it(`gets "${title}" in ${JSON.stringify(before)}`, () => {
			const fixed = fixOnly(cluster + before);
			assert.deepEqual([fixed.title, fixed.after], [title, cluster + after]);
		});
	}

	it('moves into the section of another document', () => {
		const { message, after } = fixOnly(`${init}podSubnet: 10.244.0.0/16\n---\n${cluster}`);
		assert.equal(message, '"podSubnet" belongs in networking of ClusterConfiguration, not in InitConfiguration.');
		assert.equal(after, `${init}---\n${cluster}networking:\n  podSubnet: 10.244.0.0/16\n`);
	});

	it('has no fix if several sections have it, if its place is taken, or if the node would get another role', () => {
		const texts = [
			`${cluster}extraVolumes: []\n`,
			`${cluster}dnsDomain: a\nnetworking:\n  dnsDomain: b\n`,
			`${join}${discovery}localAPIEndpoint:\n  bindPort: 6443\n`,
		];
		assert.deepEqual(
			texts.map(text => fixOnly(text)).map(({ message, title }) => [message, title]),
			[
				['"extraVolumes" belongs in one of: apiServer, controllerManager, scheduler.', undefined],
				['"dnsDomain" belongs in networking.', undefined],
				['"localAPIEndpoint" belongs in controlPlane.', undefined],
			],
		);
	});

	it('stays where it is if braces would cut its value', () => {
		for (const value of ['10.244.0.0/16,fd00::/56', '${PODS}']) {
			const { found, file } = check(`${cluster}podSubnet: ${value}\nnetworking: {dnsDomain: a}\n`);
			assert.equal(editsOf(found[0].fix, file), undefined, value);
		}
	});

	it('moves into the map of arguments above it', () => {
		const before = `${head('Cluster', 'v1beta3')}scheduler:\n  extraArgs:\n    v: "2"\n`;
		assert.equal(fixOnly(`${before}  bind-address: 127.0.0.1\n`).after, `${before}    bind-address: 127.0.0.1\n`);
	});

	it('does not hide another mistake', () => {
		const { found } = check(`${join}nodeRegistration:\n  nme: a\n`);
		assert.deepEqual(found.map(each => each.check).sort(), ['config/discovery-invalid', 'config/unknown-field']);
	});
});

describe('a value of the wrong form', () => {
	const old = head('Cluster', 'v1beta3');
	const args = 'apiServer:\n  extraArgs:\n';
	const item = `${cluster}${args}  - name: v\n    value: "2"\n`;
	const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';
	const cases = [
		[`${cluster}${args}  - v: 2\n`, 'Convert to name and value', item],
		[`${cluster}${args}  - --v=2\n`, 'Convert to name and value', item],
		[`${cluster}${args}  - name: v\n  - value: "2"\n`, 'Remove the dash', item],
		[`${cluster}networking:\n- dnsDomain: a\n`, 'Remove the dash', `${cluster}networking:\n  dnsDomain: a\n`],
		[`${cluster}maxPods: 50\n`, 'Move to KubeletConfiguration', `${cluster}---\n${kubelet}maxPods: 50\n`],
		[
			`${kubelet}containerRuntimeEndpoint: unix://run/a.sock\n`,
			'Use "unix:///run/a.sock"',
			`${kubelet}containerRuntimeEndpoint: unix:///run/a.sock\n`,
		],
		[
			`${old}${args}    authorization-mode: ['Node', 'RBAC']\n`,
			'Join the items with commas',
			`${old}${args}    authorization-mode: Node,RBAC\n`,
		],
		[
			`${cluster}networking:\n  podSubnet:\n  - 10.244.0.0/16 # four\n  - 10.245.0.0/16\n`.replace(
				'10.245.0.0/16',
				'fd00::/56',
			) + '  serviceSubnet: 10.96.0.0/12,fd01::/108\n',
			'Join the items with commas',
			`${cluster}networking:\n  podSubnet: "10.244.0.0/16,fd00::/56" # four\n  serviceSubnet: 10.96.0.0/12,fd01::/108\n`,
		],
		[
			`${cluster}apiServer:\n  certSANs: a, b\n`,
			'Convert to a list',
			`${cluster}apiServer:\n  certSANs:\n  - a\n  - b\n`,
		],
		[
			`${cluster}${args}    name: v\n    value: "2"\n`,
			'Insert the dash',
			`${cluster}${args}  - name: v\n    value: "2"\n`,
		],
		[
			`${cluster}${args}  - name: v\n    value: "2"\n    name: profiling\n    value: "false"\n`,
			'Insert the dash',
			`${cluster}${args}  - name: v\n    value: "2"\n  - name: profiling\n    value: "false"\n`,
		],
	];
	for (const [before, title, after] of cases) {
		it(`gets "${title}" in ${JSON.stringify(before.split('Configuration\n')[1])}`, () => {
			const fixed = fixOnly(before);
			assert.deepEqual([fixed.title, fixed.after], [title, after]);
		});
	}
});

describe('a file that a component cannot reach', () => {
	const flag = (name, value) => `${cluster}apiServer:\n  extraArgs:\n  - name: ${name}\n    value: ${value}\n`;
	const volume = (name, path, isReadOnly, type) =>
		`  - name: ${name}\n    hostPath: ${path}\n    mountPath: ${path}\n    readOnly: ${isReadOnly}\n    pathType: ${type}\n`;
	const policy = flag('audit-policy-file', '/etc/kubernetes/audit.yaml');

	it('is mounted alone and read-only', () => {
		const { title, after } = fixOnly(policy);
		assert.equal(title, 'Add extraVolumes');
		assert.equal(
			after,
			`${policy}  extraVolumes:\n${volume('audit-policy', '/etc/kubernetes/audit.yaml', true, 'File')}`,
		);
	});

	it('gets a free name after the other volumes', () => {
		const before = `${policy}  extraVolumes:\n${volume('audit-policy', '/srv/a', true, 'File')}`;
		assert.equal(fixOnly(before).after, before + volume('audit-policy-2', '/etc/kubernetes/audit.yaml', true, 'File'));
	});

	it('gets a writable folder if it is the audit log', () => {
		const before = `${flag('audit-log-path', '/var/log/audit/kube.log')}  - name: audit-policy-file\n    value: /etc/kubernetes/pki/a.yaml\n  extraVolumes:`;
		assert.equal(
			fixOnly(`${before} []\n`).after,
			`${before}\n${volume('audit-log', '/var/log/audit', false, 'DirectoryOrCreate')}`,
		);
	});
});

describe('lines that are not configuration', () => {
	const whole = `${init}---\n${cluster}`;

	it('are named if they are Markdown fences', () => {
		assert.deepEqual(fixOnly(`\`\`\`yaml\n${whole}\`\`\`\n`), {
			message: 'Invalid YAML: this line is a Markdown code fence, not a part of the configuration.',
			line: 1,
			title: 'Remove the Markdown fences',
			after: whole,
		});
	});

	it('are named in TOML', () => {
		const toml = 'version = 2\n[plugins."io.containerd.grpc.v1.cri"]\n';
		const { message, after } = fixOnly(`\`\`\`toml\n${toml}\`\`\`\n`, 'config.toml');
		assert.match(message, /^Invalid TOML: this line is a Markdown code fence/);
		assert.equal(after, toml);
	});

	it('are named if they are comments with slashes', () => {
		for (const text of [
			`// Ours\n${cluster}`,
			`${cluster}// Ours\nclusterName: a\n`,
			`${cluster}// Note: ours\nclusterName: a\n`,
		]) {
			const { message, after } = fixOnly(text);
			assert.match(message, /comment starts with "#"/);
			assert.equal(after, text.replace('//', '#'));
		}
	});

	it('are named in a hosts file', () => {
		const hosts =
			'  { "name": "cp-1", "host": "10.0.0.1", "username": "root", "private_key": "/a", "backedup_manifest": "/b" }\n';
		for (const text of [`// Ours\n[\n${hosts}]\n`, `[\n  // Ours\n${hosts}]\n`]) {
			const { message, after } = fixOnly(text, 'hosts.json');
			assert.match(message, /JSON has no comments/);
			assert.equal(after, `[\n${hosts}]\n`);
		}
	});
});

describe('a value of the kubelet', () => {
	const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';

	it('is marked in its own line of a map, and can be suppressed at the map', () => {
		const entries = '\n  nodefs.available: 10%\n  memory.available: 150%\n';
		assert.equal(fixOnly(`${kubelet}evictionHard:${entries}`).line, 5);
		assert.deepEqual(check(`${kubelet}evictionHard: # quorum-ignore: config/flag-value-invalid${entries}`).found, []);
	});

	it('is an error only from the release that removed it', () => {
		const findSeverities = version =>
			check(
				`${head('Cluster', 'v1beta3')}kubernetesVersion: ${version}\n---\n${kubelet}memorySwap: {swapBehavior: UnlimitedSwap}\n`,
			)
				.found.filter(({ message }) => message.includes('UnlimitedSwap'))
				.map(({ severity }) => severity);
		assert.deepEqual([findSeverities('v1.29.3'), findSeverities('v1.30.3')], [[], ['error']]);
	});
});
