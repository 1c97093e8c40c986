import assert from 'node:assert/strict';
import { explainCopied } from '../../../src/app/explain-text.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain } from '../../../src/engine/explain.ts';
import { now } from '../../support/facts.ts';

async function reasonIn(...lines: readonly string[]): Promise<string | undefined> {
	const report = await explainCopied(lines.join('\n'), 'a.txt', { settings: defaultSettings, targets: {}, now });
	return explain(report).causes[0]?.because;
}

const kubelet = [
	'# journalctl -u kubelet -o cat',
	...[1, 2, 3, 4, 5, 6].map(
		second =>
			`E0310 12:00:0${second}.000000    900 kubelet_node_status.go:108] "Unable to register node with API server" err="Post \\"https://10.0.0.1:6443/api/v1/nodes\\": dial tcp 10.0.0.1:6443: connect: connection refused" node="cp1"`,
	),
];
const scheduler = [
	'# crictl logs 021adf05eae32',
	'I0310 12:00:05.000000       1 serving.go:411] Generated self-signed cert in-memory',
	'I0310 12:00:06.000000       1 server.go:175] "Starting Kubernetes Scheduler" version="v1.34.1"',
];
const unknownFlag = ['# crictl logs --tail 30 1a96', 'Error: unknown flag: --insecure-port'];

describe('A transcript with the logs of several containers', () => {
	it('tells their programs apart by their lines', async () => {
		const apiServer = [
			'# crictl logs 1a96145f8aa76',
			'I0310 12:00:02.000000       1 options.go:263] external host was not specified, using 10.0.0.1',
			'E0310 12:00:02.100000       1 run.go:72] "command failed" err="open /etc/kubernetes/pki/sa.key: no such file or directory"',
		];
		assert.match(
			(await reasonIn(...kubelet, ...apiServer, ...scheduler)) ?? '',
			/^kube-apiserver cannot read .*sa\.key/,
		);
	});

	it('tells them apart by the list of containers', async () => {
		const list = [
			'# crictl ps -a',
			'1a96145f8aa76   c3994bc696102   9 seconds ago   Exited   kube-apiserver   4   9a79fa9ba2705',
		];
		assert.equal(
			await reasonIn(...kubelet, ...list, ...unknownFlag, ...scheduler),
			'kube-apiserver has no flag --insecure-port',
		);
	});

	it('does not blame the kubelet for a container that nothing names', async () => {
		assert.equal(await reasonIn(...kubelet, ...unknownFlag, ...scheduler), 'the component has no flag --insecure-port');
	});
});

describe('The log of a kubelet without the lines of systemd', () => {
	it('shows an exit after an error in its modules', async () => {
		const started = 'I0310 12:00:01.000000    900 server.go:1285] "Started kubelet"';
		const failed =
			'E0310 12:00:01.100000    900 kubelet.go:1893] "Failed to initialize internal modules" err="mkdir /var/log/pods: file exists"';
		assert.match((await reasonIn(started, failed)) ?? '', /^kubelet stopped: mkdir/);
	});
});
