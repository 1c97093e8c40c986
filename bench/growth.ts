import { withoutSecretsIn } from '../src/base/secrets.ts';
import { lint } from '../src/config/lint/lint.ts';
import { defaultSettings } from '../src/engine/check.ts';
import '../test/support/fail-on-bugs.ts';
import { sized } from './size.ts';

/** `node bench/growth.ts` fails if the work on unusual input grows much faster than the input. */
const [smallBytes, largeBytes] = [25_000, sized(200_000, 25_000)];
/** Linear work has a ratio of 8, quadratic work of 64. */
const maxRatio = 24;
/** Shorter times are noise. */
const minMs = 5;

type Work = (bytes: number) => unknown;

const kubeadm = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';
const repeated = (part: string, bytes: number): string => part.repeat(bytes / part.length);
const numbered = (length: number, item: (index: number) => string): string =>
	Array.from({ length }, (_, index) => item(index)).join('');
const pod = (words: string): string =>
	`apiVersion: v1\nkind: Pod\nmetadata: {name: etcd, namespace: kube-system}\nspec: {containers: [{name: etcd, command: [etcd, ${words}]}]}`;
const lintText = (text: string, path = 'a.yaml'): unknown =>
	lint([{ path, text }], { settings: defaultSettings, targets: {}, now: 0 });

const works: Record<string, Work> = {
	'blank lines': bytes => lintText(`${repeated('\n', bytes)}x`, 'manifests/etcd'),
	'a long line of base64': bytes => lintText(`ETCD_NAME=a\nCA="-----BEGIN\n${repeated('QUJD', bytes)}\n"\n`, 'a.env'),
	'a long number': bytes => lintText(pod(`--grpc-keepalive-min-time=${repeated('1', bytes)}`)),
	'a template that never ends': bytes => lintText(`${kubeadm}x: {{\n${repeated('\n', bytes)}x`),
	'many keys': bytes => lintText(kubeadm + numbered(bytes / 8, index => `k${index}: 1\n`)),
	'one key many times': bytes => lintText(kubeadm + repeated('k: 1\n', bytes)),
	'many findings and a comment': bytes => lintText(`# quorum-ignore: x\n${repeated(`${pod('--a=1')}\n---\n`, bytes)}`),
	'many documents': bytes => lintText(`etcd: 1\n${repeated('---\nkind: A\n', bytes)}`),
	'many flags': bytes => lintText(pod(numbered(bytes / 10, index => `--a${index}=1, `))),
};
for (const part of ['[', '? ', '- ', '- *a\n']) {
	works[`YAML of ${JSON.stringify(part)}`] = bytes => lintText(`etcd: 1\n---\n${repeated(part, bytes)}`);
}
for (const part of ['a', 'eyJa-', 'eyJ.', 'token', 'a-', '://', 'password= ']) {
	works[`secrets in "${part}"`] = bytes => withoutSecretsIn(`${repeated(part, bytes)}@`);
}

function measureMs(work: Work, bytes: number): number {
	const started = process.cpuUsage();
	work(bytes);
	return Math.max(minMs, process.cpuUsage(started).user / 1000);
}

for (const [name, work] of Object.entries(works)) {
	work(smallBytes);
	const smallMs = measureMs(work, smallBytes);
	const largeMs = measureMs(work, largeBytes);
	const ratio = largeMs / smallMs;
	console.log(`${name}: ${largeMs.toFixed(0)} ms, ${ratio.toFixed(1)}× (limit ${maxRatio}×)`);
	if (ratio > maxRatio && largeBytes > smallBytes) {
		process.exitCode = 1;
	}
}
