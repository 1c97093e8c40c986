import { spawn } from 'node:child_process';
import {
	appendFileSync,
	existsSync,
	openSync,
	readdirSync,
	readFileSync,
	rmSync,
	statSync,
	writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

/**
 * A test double of the kubelet, which needs a real node. Reads every file of `staticPodPath` without a leading dot, and starts,
 * stops, and restarts the real program of each pod, with its `hostPath` volumes. Pods continue when it restarts. Runs inside a
 * test host.
 *
 * After `touch /run/kubelet-stalled` it ignores changes of manifests until it is restarted, like a kubelet that started
 * without an API server.
 */
const [folder = '', config = ''] = process.argv.slice(2);
const manifests: string = parse(readFileSync(config.replace('--config=', ''), 'utf8')).staticPodPath;
const programs = JSON.parse(readFileSync(join(folder, 'programs.json'), 'utf8')) as Record<string, string>;
const log = openSync(join(folder, 'etcd.log'), 'a');
const stalled = '/run/kubelet-stalled';
const state = '/run/kubelet-pods.json';

interface Spec {
	containers: { image: string; command: string[]; volumeMounts?: { name: string; mountPath: string }[] }[];
	volumes?: { name: string; hostPath?: { path: string } }[];
}

/** By the name of the pod. */
const pods = new Map<string, { text: string; pid: number }>(
	existsSync(state) ? JSON.parse(readFileSync(state, 'utf8')) : [],
);

const mountAndRun =
	'while [ "$1" != -- ]; do mkdir -p "$1" "$2"; mount --bind "$1" "$2"; shift 2; done; shift; exec "$@"';

function start(name: string, text: string): void {
	const { containers, volumes = [] }: Spec = parse(text).spec;
	const [container] = containers;
	const program = container && programs[container.image];
	if (!program) {
		throw new Error(`No program for the image ${container?.image}.`);
	}
	const mounts = (container.volumeMounts ?? []).flatMap(({ name: volume, mountPath }) => {
		const path = volumes.find(each => each.name === volume)?.hostPath?.path;
		return path === undefined ? [] : [path, mountPath];
	});
	const args = ['--mount', 'sh', '-ec', mountAndRun, 'sh', ...mounts, '--', program, ...container.command.slice(1)];
	const { pid = 0 } = spawn('unshare', args, { stdio: ['ignore', log, log], detached: true });
	pods.set(name, { text, pid });
	writeFileSync(state, JSON.stringify([...pods]));
}

/** Like the kubelet, it logs a file that it cannot use and continues. */
function logging(file: string, work: () => void): void {
	try {
		work();
	} catch (error) {
		appendFileSync(join(folder, 'kubelet.log'), `${file}: ${String(error)}\n`);
	}
}

/** By the name of the pod; of two files with the same pod, the last one wins. */
function manifestsNow(): Map<string, string> {
	const texts = new Map<string, string>();
	for (const file of readdirSync(manifests).filter(name => !name.startsWith('.'))) {
		logging(file, () => {
			if (statSync(join(manifests, file)).isFile()) {
				const text = readFileSync(join(manifests, file), 'utf8');
				texts.set(parse(text).metadata.name, text);
			}
		});
	}
	return texts;
}

let wanted = new Map<string, string>();

function sync(): void {
	wanted = existsSync(stalled) ? wanted : manifestsNow();
	for (const [name, pod] of pods) {
		if (!existsSync(`/proc/${pod.pid}`)) {
			pods.delete(name);
		} else if (wanted.get(name) !== pod.text) {
			logging(name, () => process.kill(pod.pid, 'SIGTERM'));
		}
	}
	for (const [name, text] of [...wanted].filter(([each]) => !pods.has(each))) {
		logging(name, () => start(name, text));
	}
}

writeFileSync('/proc/self/comm', 'kubelet');
rmSync(stalled, { force: true });
setInterval(sync, 200);
