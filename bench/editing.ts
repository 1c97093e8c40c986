import { completionsAt } from '../src/config/editor/completion.ts';
import { hintsIn } from '../src/config/editor/hints.ts';
import { hoverAt } from '../src/config/editor/hover.ts';
import { pathsIn } from '../src/config/editor/links.ts';
import { offeredFix } from '../src/config/lint/fix-files.ts';
import { lintParsed } from '../src/config/lint/lint.ts';
import { defaultSettings } from '../src/engine/check.ts';
import { findingsOf } from '../src/engine/diagnose.ts';
import { parseFile } from '../src/config/parse/index.ts';

/**
 * Measures hover, completion, hints, and links in a kubeadm file of 300 lines, at many positions and with a new parse each
 * time, as after a keystroke. Uses the processor time of all threads. Goal: at most 16 ms.
 */
const argument = (index: number) => `    - name: etcd-flag-${index}\n      value: "8589934592"\n`;
const volume = (index: number) =>
	`  - name: volume-${index}\n    hostPath: /etc/a-${index}\n    mountPath: /etc/a-${index}\n`;
const text = [
	'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.36.2\n',
	'etcd:\n  local:\n    extraArgs:\n    - name: quota-backend-bytes\n      value: "8589934592"\n',
	...Array.from({ length: 70 }, (_, index) => argument(index)),
	'apiServer:\n  extraVolumes:\n',
	...Array.from({ length: 46 }, (_, index) => volume(index)),
	'networking:\n  podSubnet: 10.244.0.0/16\n  \n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n',
].join('');

const lines = text.split('\n').length;
const parsed = () => parseFile({ path: 'kubeadm.yaml', text });
const fullRange = { start: 0, end: text.length };
const podSubnet = text.indexOf('podSubnet') + 3;
const typing = text.indexOf('\n---') - 1;

const options = { settings: defaultSettings, targets: {}, now: 0 };
const misspelled = parseFile({ path: 'kubeadm.yaml', text: text.replace('podSubnet', 'podsubnet') });
const typo = findingsOf(lintParsed([misspelled], options).report).find(({ message }) => message.includes('podsubnet'));

const tasks: readonly (readonly [name: string, run: (round: number) => unknown])[] = [
	['parse', parsed],
	['hover, with a new parse', () => hoverAt(parsed(), podSubnet, {})],
	['completion', () => completionsAt({ path: 'kubeadm.yaml', text }, typing + 1, {})],
	['hints of the whole file, with a new parse', () => hintsIn(parsed(), fullRange, {})],
	['links of the whole file, with a new parse', () => pathsIn(parsed(), {})],
	[
		'trial of the quick fix at the cursor, after typing has stopped',
		() => typo && offeredFix(typo, misspelled, options),
	],
];

console.log(`${lines} lines`);
for (const [name, run] of tasks) {
	const times: number[] = [];
	for (let round = 0; round < 120; round++) {
		const since = process.cpuUsage();
		if (run(round) === undefined) throw new Error(`${name} returned nothing.`);
		const { user, system } = process.cpuUsage(since);
		times.push((user + system) / 1000);
	}
	const sorted = times.slice(20).sort((a, b) => a - b);
	const at = (part: number) => sorted[Math.floor(part * (sorted.length - 1))]?.toFixed(1);
	console.log(`${name}: median ${at(0.5)} ms, p95 ${at(0.95)} ms, first ${times[0]?.toFixed(1)} ms`);
}
