import assert from 'node:assert/strict';
import { completionsAt } from '../../../../src/config/editor/completion.ts';
import { fixturesOf } from '../lint-of.ts';
import { etcdPod } from '../parse/sample.ts';
import { cluster, marked } from './file-of.ts';

/** Looser than the filter of VS Code, which also looks at the order of the letters. */
function mayMatch(typed: string, filterText: string): boolean {
	const letters = filterText.toLowerCase().split('');
	return typed
		.toLowerCase()
		.split('')
		.every(letter => letters.includes(letter) && letters.splice(letters.indexOf(letter), 1));
}

/** The items that Enter could accept at `end`, in a list that was opened at the start or at the end of the last word. */
function listAcceptable(path: string, text: string, end: number): string[] {
	const found = new Set<string>();
	const start = text.slice(0, end).search(/[^\s=,]*$/);
	for (const offset of new Set([start, Math.min(start + 1, end), Math.max(start, end - 1), end])) {
		const source = { path, text: text.slice(0, offset) + text.slice(end) };
		const list = completionsAt(source, offset, {}, true);
		const typed = text.slice(list?.range.start, end);
		for (const { label, filterText = label } of list?.items ?? []) {
			if (mayMatch(typed, filterText)) {
				found.add(`${typed} → ${label}`);
			}
		}
	}
	return [...found];
}

const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';
const etcd = 'name: m0\nlisten-client-urls: http://127.0.0.1:2379\n';
const containerd = 'version = 2\n[plugins."io.containerd.grpc.v1.cri"]\n';
const withArguments = (...lines: string[]): string => cluster('v1beta4', 'apiServer:', '  extraArgs:', ...lines);

describe('Completion at the end of a typed line', () => {
	const finished: Readonly<Record<string, string>> = {
		'a version': cluster('v1beta4', 'kubernetesVersion: v1.34.3|'),
		'a value with the letters of the default': cluster('v1beta4', 'caCertificateValidityPeriod: 8760h|'),
		'a size': `${kubelet}containerLogMaxSize: 1Mi|`,
		'the start of the default': `${etcd}election-timeout: 100|`,
		'the default': `${etcd}election-timeout: 1000|`,
		'a closing quote': withArguments('  - name: audit-log-maxage', '    value: "3"|'),
		'one of the known values': `${kubelet}cgroupDriver: systemd|`,
		'a space after a value': `${kubelet}cgroupDriver: systemd |`,
		'a boolean in capitals': `${kubelet}failSwapOn: False|`,
		'a flag that is the end of another': withArguments('  - name: profiling|'),
		'a flag that is the start of another': withArguments('  - name: etcd-servers|'),
		'a flag that is repeated': withArguments('  - {name: etcd-servers, value: a}', '  - name: etcd-servers|'),
		'a flag of one letter': withArguments('  - name: v|'),
		'a flag without a value': etcdPod('--client-cert-auth|'),
		'an empty value of a flag': etcdPod('--feature-gates=|'),
		'an empty value in quotes': etcdPod('"--feature-gates="|'),
		'a value as a word of its own': etcdPod('--log-level', 'info|'),
		'the API version of another kind': `${cluster('v1beta4')}---\napiVersion: v1|`,
		'a separator': `${etcd}---|`,
		'a key before its list': 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nskipPhases: |',
		'an empty variable': 'ETCD_NAME=a\nETCD_LOG_LEVEL=|',
		'a number in a unit': '[Service]\nExecStart=/usr/bin/etcd --heartbeat-interval=10|',
		'a number in TOML': `${containerd}max_container_log_line_size = 163|`,
	};
	for (const [name, source] of Object.entries(finished)) {
		it(`has no item to accept after ${name}`, () => {
			const { text, offset } = marked(source);
			assert.deepEqual(listAcceptable('f', text, offset), []);
		});
	}

	it('keeps an item in the list until its last letter', () => {
		const { text, offset } = marked(`${kubelet}cgroupDriver: system|`);
		assert.deepEqual(listAcceptable('f', text, offset), ['system → systemd']);
	});

	it('has no item to accept in any valid file @ci', function () {
		this.timeout(300_000);
		const files = [...fixturesOf('config-silent')];
		assert.ok(files.length > 30);
		const found = files.flatMap(([path, text]) =>
			[...text.matchAll(/(?<=^[^#\n]*\S)$/gm)].flatMap(({ index }) =>
				listAcceptable(path, text.slice(0, index), index),
			),
		);
		assert.deepEqual(found, []);
	});
});

describe('Completion before typed text', () => {
	const labelsAt = (source: string, isUnasked: boolean): string[] | undefined => {
		const { text, offset } = marked(source);
		return completionsAt({ path: 'f', text }, offset, {}, isUnasked)?.items.map(({ label }) => label);
	};

	it('proposes a default only while the value is empty', () => {
		assert.deepEqual(labelsAt(`${etcd}election-timeout: |`, true), ['1000']);
		assert.deepEqual(labelsAt(`${etcd}election-timeout: |2500`, false), []);
	});

	it('replaces a value only if the user asks for the list', () => {
		assert.deepEqual(labelsAt(`${kubelet}cgroupDriver: |own`, true), []);
		assert.ok(labelsAt(`${kubelet}cgroupDriver: |own`, false)?.includes('systemd'));
	});

	it('does not drop the value of a flag whose name is edited', () => {
		assert.deepEqual(labelsAt(etcdPod('--quota|=8589934592'), false), []);
	});
});
