import { randomBytes } from 'node:crypto';
import { lstat, readdir } from 'node:fs/promises';
import { isIP } from 'node:net';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { HostState } from '../../model/host.ts';
import { HostFacts } from '../host-facts.ts';
import { maskState } from '../mask/mask-state.ts';
import { linesOf } from '../state/answers.ts';
import { machineOf } from '../state/machine.ts';
import { readNode } from '../state/node.ts';
import { stateAnswerScript, stateScript } from '../state/scripts.ts';
import { readStamps } from '../state/stamps.ts';
import { unreadOf } from '../state/unread.ts';
import { runScript } from './collect.ts';
import { credentialsOf } from './read-credentials.ts';
import { lookMs, type HostShell } from './shell.ts';

const maxRounds = 10;

/** Questions that can wait for another program. They are asked together and last, so their limits do not add up. */
const slow = /^(?:health|cri|resolve|disk|clock|stamps|digests|keys|kernel) /;

/** For the digests of files. It lasts as long as this process, so that hosts can be compared. */
const salt = randomBytes(16).toString('hex');

/** Reads the state of a host. Read-only. */
export async function readHostState(
	shell: HostShell,
	{ timeoutMs, unit }: { readonly timeoutMs: number; readonly unit?: string | undefined },
): Promise<HostState> {
	const seconds = Math.max(1, Math.ceil(timeoutMs / 1000));
	const ask = (questions: readonly string[]): Promise<string> =>
		runScript(shell, stateScript, [stateAnswerScript, String(seconds), ...questions], timeoutMs + lookMs);
	const before = Date.now();
	let output = await ask(['survey host']);
	const after = Date.now();
	const now = Math.round(Number.parseFloat(new HostFacts(output).get('now') ?? '') * 1000);
	// The host read its clock at some moment of the call, so only a time outside of it proves an offset.
	const clockOffsetMs = now - Math.min(after, Math.max(before, now));
	let hasRetried = false;
	for (let round = 0; round < maxRounds && !Number.isNaN(now); round++) {
		const facts = new HostFacts(output);
		const state = stateOf(facts, unit);
		// A name with a line break cannot be answered in a line.
		const open = [...facts.open].filter(question => !/[\0\n\r\u2028\u2029]/.test(question));
		if (open.length === 0) {
			return maskState({ ...state, now, clockOffsetMs });
		}
		const quick = open.filter(question => !slow.test(question));
		let answers = await ask(quick.length > 0 ? quick : open);
		// On a busy host, the questions of a round delay each other. The first answer to a question counts.
		const late = quick.length > 0 && !hasRetried ? new HostFacts(answers).all('late') : [];
		if (late.length > 0) {
			hasRetried = true;
			answers = `${await ask(late.map(({ subject }) => subject))}\n${answers.replace(/^late .*$/gm, '')}`;
		}
		output += answers;
	}
	throw new ExpectedError(t('{0}: could not read the state of the host.', shell.name));
}

function stateOf(facts: HostFacts, unit: string | undefined): Omit<HostState, 'now' | 'clockOffsetMs'> {
	const hostname = facts.get('hostname')?.trim() ?? '';
	const isRoot = facts.get('user')?.trim() === '0';
	const machine = machineOf(facts);
	const setup = readNode(facts, hostname, unit);
	const node = { ...setup, ...readStamps(facts, setup, salt) };
	const credentials = credentialsOf(facts, node.components);
	const urls = [
		...credentials.kubeconfigs.map(({ server }) => server ?? ''),
		...node.components.flatMap(({ flags }) => flags['etcd-servers']?.split(',') ?? []),
	];
	const hosts = urls.filter(url => URL.canParse(url)).map(url => new URL(url).hostname);
	const names = [...new Set(hosts)]
		.filter(name => /^\w/.test(name) && !isIP(name))
		.flatMap(name => {
			const answer = facts.ask('resolve', name);
			const addresses = new Set(linesOf(answer).map(line => line.split(/\s/, 1).join('')));
			return answer === undefined ? [] : [{ name, addresses: [...addresses] }];
		});
	return { hostname, isRoot, ...machine, ...node, ...credentials, names, unread: unreadOf(facts, { ...node, isRoot }) };
}

/** Installing a package creates none of these; setting up a node does. */
const signsOfNode = [
	'/etc/kubernetes/kubelet.conf',
	'/etc/kubernetes/manifests/kube-apiserver.yaml',
	'/etc/kubernetes/manifests/etcd.yaml',
	'/var/lib/kubelet/config.yaml',
	'/var/lib/kubelet/kubeadm-flags.env',
	'/var/lib/rancher/k3s/agent',
	'/var/lib/rancher/rke2/agent',
];

/** Units that the administrator wrote, that are enabled, and that run. */
const unitFolders = ['/etc/systemd/system', '/etc/systemd/system/multi-user.target.wants', '/run/systemd/units'];
const unitOfNode =
	/^(?:invocation:)?(?:etcd(?:\d*|-member|-server|@.+)|k3s(?:-agent)?|rke2-(?:server|agent))\.service$/;

/** Whether this machine is a node or runs etcd as a service. It starts no program and needs no root. */
export async function isNodeHere(root = ''): Promise<boolean> {
	const results = await Promise.allSettled([
		...signsOfNode.map(path => lstat(`${root}${path}`).then(() => true)),
		...unitFolders.map(async folder => (await readdir(`${root}${folder}`)).some(name => unitOfNode.test(name))),
	]);
	return results.some(result => result.status === 'fulfilled' && result.value);
}
