import type { Evidence, Host } from '../drill.ts';
import type { Cluster } from './cluster.ts';

/** Real nodes have cores of their own. Here, reading them all at once can delay a healthy member for more than the usual 5 s. */
export const timeout = '--timeout=20s';

/** Collects what each user would have. */
export async function collect(cluster: Cluster, suspects: readonly string[]): Promise<Record<string, Evidence>> {
	const { machines, hosts, kubeconfig } = cluster;
	const suspect = hosts.filter(({ name }) => suspects.includes(name))[0];
	// Reading all hosts takes as much CPU as the others together.
	const ssh = await machines.recordOverSsh(timeout);
	const [kubeconfigOnly, saved, node] = await Promise.all([
		machines.record(machines, `--kubeconfig=${kubeconfig} ${timeout}`),
		saveOutput(cluster, suspect),
		machines.record(suspect, `--local ${timeout}`),
	]);
	return { kubeconfig: kubeconfigOnly, saved, node, ssh };
}

/** What people attach to a ticket: the usual commands of kubectl, and the ends of the logs of one node. */
async function saveOutput({ kubectl }: Cluster, suspect: Host): Promise<Evidence> {
	const commands = {
		'nodes.txt': 'get nodes -o wide',
		'pods.txt': 'get pods -A -o wide',
		'events.txt': 'get events -A --field-selector type=Warning',
		'objects.yaml': 'get nodes,pods,deployments,daemonsets,services,endpointslices -A -o yaml',
	};
	const files: Record<string, string> = {};
	const save = async ([name, command]: string[]) => {
		const output = await kubectl(`${command} --request-timeout=3s 2>&1 || true`);
		files[name] = name.endsWith('.yaml') ? output : `$ kubectl ${command}\n${output}`;
	};
	await Promise.all(Object.entries(commands).map(save));
	files['kubelet.log'] = await suspect.run('journalctl -u kubelet -n 300 --no-pager');
	// The newest log of each container of the system.
	const script = `ls -t /var/log/pods/kube-system_*/*/*.log 2>/dev/null | awk -F/ '!seen[$6]++'`;
	for (const path of (await suspect.run(script)).split('\n').filter(Boolean)) {
		files[`${path.split('/').at(-2)}.log`] = await suspect.run(`tail -n 150 ${path} 2>/dev/null | cut -d' ' -f4-`);
	}
	return { files };
}
