import { Command, Option } from 'commander';
import type { TreeFormat } from '../app/kubernetes/describe-cluster.ts';
import type { ClusterApiRow, Tone } from '../kubernetes/cluster-api/row.ts';
import { etcdRoutes } from '../kubernetes/analysis/etcd/etcd-routes.ts';
import type { EtcdRoute } from '../model/kubernetes.ts';
import { t } from '../base/localize.ts';
import {
	choiceOf,
	kubernetesHost,
	withKubeconfig,
	withKubernetesFlags,
	type KubernetesFlags,
} from './kubernetes-flags.ts';
import { print } from './print.ts';
import { version } from './product.ts';
import { uninterrupted } from './terminal.ts';

interface DescribeFlags extends KubernetesFlags {
	readonly namespace?: string;
	readonly machineSets?: boolean;
	readonly echo?: boolean;
	readonly ungrouped?: boolean;
	readonly workload?: EtcdRoute;
	readonly format: TreeFormat;
	readonly output?: string;
	readonly failOn: 'error' | 'warning' | 'never';
}

export function capiCommand(exit: (code: number) => void): Command {
	const describe = withKubernetesFlags(
		new Command('describe').description(t('Show a Cluster and all its objects as a tree')).argument('<cluster>'),
	)
		.option('--namespace <name>', t('namespace of the Cluster (default: all namespaces)'))
		.option('--machine-sets', t('also show MachineSets'))
		.option(
			'--echo',
			t('show infrastructure and bootstrap objects even if their status is the same as that of their Machine'),
		)
		.option('--ungrouped', t('show every Machine instead of grouping Machines in the same state'))
		.addOption(
			new Option(
				'--workload [route]',
				t('also read nodes, static pods and drain blockers from the workload cluster; with a route, also its etcd'),
			)
				.choices(etcdRoutes)
				.preset('api'),
		)
		.addOption(
			new Option('--format <format>', t('report format')).choices(['text', 'json', 'markdown']).default('text'),
		)
		.option('--output <file>', t('write the report to a file'))
		.addOption(
			new Option('--fail-on <severity>', t('exit with code 1 if there are problems of this severity or higher'))
				.choices(['error', 'warning', 'never'])
				.default('never'),
		)
		.action(async (cluster: string, flags: DescribeFlags) => exit(await describeFromTerminal(cluster, flags)));
	return new Command('capi').description(t('Show Cluster API objects')).addCommand(describe);
}

/** Tones of rows for each severity. */
const tones: Readonly<Record<DescribeFlags['failOn'], readonly Tone[]>> = {
	error: ['bad'],
	warning: ['bad', 'warning'],
	never: [],
};

function isSevere({ tone, children, causes = [] }: ClusterApiRow, grave: readonly Tone[]): boolean {
	return (
		[{ tone }, ...causes].some(each => grave.includes(each.tone)) || children.some(child => isSevere(child, grave))
	);
}

async function describeFromTerminal(name: string, flags: DescribeFlags): Promise<number> {
	const { describeCluster, treeFormats } = await import('../app/kubernetes/describe-cluster.ts');
	const { namespace, machineSets = false, echo = false, ungrouped = false, workload, format, timeout } = flags;
	const choice = choiceOf(await withKubeconfig(flags));
	const host = kubernetesHost();
	const which = { name, ...(namespace !== undefined && { namespace }) };
	const options = { machineSets, echo, ungrouped, ...(workload && { workload }) };
	const described = await uninterrupted(host, () => describeCluster(choice, which, options, timeout, host));
	await print(treeFormats[format](described, version), flags.output);
	return described.rows.some(row => isSevere(row, tones[flags.failOn])) ? 1 : 0;
}
