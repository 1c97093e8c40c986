import type { Change, Host } from '../drill.ts';
import type { Random } from '../random.ts';
import { changePath, writeScript } from '../targets/service.ts';
import type { Cluster } from './cluster.ts';
import { manifestOf, paths } from './node-files.ts';
import { controlNodeUnit, controlStaticPods } from './services.ts';
import { shop } from './shop.ts';
import { addFlag } from './targets.ts';

interface Harmless extends Pick<Change, 'kind' | 'target' | 'words'> {
	readonly hosts: readonly Host[];
	apply(host: Host): Promise<unknown>;
}

const flags = [
	['etcd', 'max-wals', '10'],
	['kube-apiserver', 'event-ttl', '2h'],
	['kube-controller-manager', 'terminated-pod-gc-threshold', '500'],
	['kube-scheduler', 'kube-api-qps', '80'],
];
const kubeletFields = { maxPods: '150', containerLogMaxSize: '20Mi', serializeImagePulls: 'false' };

function listSettings(cluster: Cluster): Harmless[] {
	const ofPods = flags.map(([program, flag, value]): Harmless => {
		const apply = async (host: Host) => {
			const { path, text } = await addFlag(host, program, flag, value);
			await changePath(controlStaticPods(cluster, [program]), host, path, writeScript(path, text));
		};
		// On all at once, it would be an outage.
		const hosts = cluster.controlPlanes.slice(-1);
		return { kind: 'setting', target: `${program} ${flag}`, words: [flag], hosts, apply };
	});
	const [kubelet, path] = [controlNodeUnit(cluster, 'kubelet'), paths.kubeletConfig];
	const ofKubelet = Object.entries(kubeletFields).map(([field, value]): Harmless => {
		const apply = (host: Host) => changePath(kubelet, host, path, `echo '${field}: ${value}' >>${path}`);
		return { kind: 'setting', target: `kubelet ${field}`, words: [field], hosts: cluster.hosts, apply };
	});
	return [...ofKubelet, ...ofPods];
}

/** Each has a number, so that a lab can make it again. */
function listRepeatable({ hosts, controlPlanes, request }: Cluster, number: number): Harmless[] {
	const byScript = (kind: Change['kind'], target: string, script: string, at = hosts): Harmless => ({
		...{ kind, target, words: [target], hosts: at },
		apply: host => host.run(script),
	});
	const byRequest = (target: string, path: (host: Host) => string, metadata: object): Harmless => ({
		...{ kind: 'object', target, words: [target], hosts },
		apply: host => request(path(host), { method: 'PATCH', body: { metadata } }),
	});
	const [backup, dropIn] = [
		`/root/kube-apiserver-${number}.yaml`,
		`/etc/systemd/system/kubelet.service.d/2${number}-site.conf`,
	];
	const [port, name, label] = [String(9100 + number), `backup-${number}.lab.test`, `lab.test/rack-${number}`];
	return [
		byScript('file', backup, `cp ${manifestOf('kube-apiserver')} ${backup}`, controlPlanes),
		byScript('unit', dropIn, `${writeScript(dropIn, '[Service]\nEnvironment=GOGC=110\n')}; systemctl daemon-reload`),
		byScript('port', port, `iptables -A INPUT -p tcp --dport ${port} -j DROP`),
		byScript('network', name, `echo '192.0.2.${number + 1} ${name}' >>/etc/hosts`),
		byRequest(label, host => `/api/v1/nodes/${host.name}`, { labels: { [label]: 'a' } }),
		byRequest(`owner-${number}`, () => `${shop}/services/web`, { annotations: { [`owner-${number}`]: 'shop' } }),
	];
}

/** Makes three more changes of the kind that real clusters have, each on one host or on all. */
export async function makeHarmlessChanges(
	cluster: Cluster,
	made: readonly Change[],
	random: Random,
): Promise<Change[]> {
	const all = [...listSettings(cluster), ...listRepeatable(cluster, made.length)];
	const left = all.filter(({ target }) => made.every(each => each.target !== target));
	const changes: Change[] = [];
	const chosen = random.shuffle(left).slice(0, 3);
	// A kubelet that starts while its API server is down takes a minute.
	for (const { apply, hosts, ...change } of all.filter(each => chosen.includes(each))) {
		const some = random.pick([[random.pick(hosts)], hosts]);
		await Promise.all(some.map(apply));
		changes.push({ ...change, change: 'harmless', hosts: some.map(({ name }) => name), lines: [] });
	}
	return changes;
}
