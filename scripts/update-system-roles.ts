/**
 * Writes the ClusterRoles and bindings of the components of one release into their table: `node scripts/update-system-roles.ts 1.38`.
 * It also writes the roles with which kubeadm lets nodes join. It asks the kube-apiserver of the tests, or the one in the folder KUBEBUILDER_ASSETS, after kubeadm has installed its add-ons.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format, resolveConfig } from 'prettier';
import { startKubeApiServer, type KubeApiServer } from '../test/support/kube-apiserver.ts';
import { run } from './setup/exec.mjs';
import { ensureKubernetes } from './setup/kubernetes.mjs';
import { root } from './setup/paths.mjs';

interface Row {
	readonly minors: readonly number[];
}

interface Listed {
	readonly metadata: { readonly name: string; readonly namespace?: string; readonly labels?: Record<string, string> };
	readonly rules?: readonly object[];
	readonly roleRef?: { readonly name: string };
	readonly subjects?: readonly { readonly kind: string; readonly name: string }[];
}

/** The accounts whose denied requests Quorum recognizes. */
const accounts = /-controller$|^(?:system:)?kube-(?:scheduler|controller-manager|proxy)$|^coredns$/;

const [, , release = ''] = process.argv;
const minor = Number(/^1\.(\d+)$/.exec(release)?.[1]);
if (Number.isNaN(minor)) {
	throw new Error('Name a minor release, such as 1.38.');
}

async function installAddOns(server: KubeApiServer): Promise<string> {
	const { file, version } = await ensureKubernetes('kubeadm', release);
	const apiVersion = `kubeadm.k8s.io/${minor < 31 ? 'v1beta3' : 'v1beta4'}`;
	const init = {
		localAPIEndpoint: { advertiseAddress: '192.0.2.1' },
		nodeRegistration: { name: 'cp-1', criSocket: `unix://${join(server.dir, 'runtime.sock')}` },
	};
	const documents = [
		{ apiVersion, kind: 'InitConfiguration', ...init },
		{ apiVersion, kind: 'ClusterConfiguration', kubernetesVersion: `v${version}` },
	];
	const config = join(server.dir, 'kubeadm.yaml');
	writeFileSync(config, documents.map(each => JSON.stringify(each)).join('\n---\n'));
	const metadata = { name: 'cp-1', labels: { 'kubernetes.io/hostname': 'cp-1' } };
	await server.request('POST', '/api/v1/nodes', { metadata });
	for (const phase of [['addon', 'all'], ['upload-config', 'all'], ['bootstrap-token']]) {
		await run(file, ['init', 'phase', ...phase, `--config=${config}`, `--kubeconfig=${server.kubeconfig()}`]);
	}
	return version;
}

async function list(server: KubeApiServer, resource: string): Promise<Listed[]> {
	const { body } = await server.request('GET', `/apis/rbac.authorization.k8s.io/v1/${resource}`);
	return JSON.parse(body).items;
}

/** Those of kube-proxy and of the administrator have their own causes. */
async function listRolesOfKubeadm(server: KubeApiServer): Promise<object[]> {
	const lists = ['Role', 'ClusterRole', 'RoleBinding', 'ClusterRoleBinding'].map(async kind =>
		(await list(server, `${kind.toLowerCase()}s`))
			.filter(({ metadata: { name } }) => /^kubeadm:(?!node-proxier|cluster-admins|apiserver-)/.test(name))
			.map(({ metadata: { namespace, name }, rules, roleRef, subjects }) => {
				return { kind, namespace, name, rules, role: roleRef?.name, subjects };
			}),
	);
	return (await Promise.all(lists)).flat();
}

async function writeTable(name: string, table: object): Promise<void> {
	const file = join(folder, name);
	writeFileSync(file, await format(JSON.stringify(table), { ...(await resolveConfig(file)), filepath: file }));
}

function withRelease(before: readonly Row[], found: readonly object[]): Row[] {
	const known = new Map(before.map(({ minors, ...row }) => [JSON.stringify(row), minors]));
	const present = new Set(found.map(row => JSON.stringify(row)));
	return [...new Set([...known.keys(), ...present])].sort().flatMap(row => {
		const others = (known.get(row) ?? []).filter(each => each !== minor);
		const minors = present.has(row) ? [...others, minor].sort((a, b) => a - b) : others;
		return minors.length > 0 ? [{ ...JSON.parse(row), minors }] : [];
	});
}

const folder = join(root, 'src', 'kubernetes', 'analysis', 'roles');
const table = JSON.parse(readFileSync(join(folder, 'system-roles.json'), 'utf8')) as {
	readonly origins: Record<string, string>;
	readonly bindings: readonly Row[];
	readonly rules: readonly Row[];
};
const server = await startKubeApiServer({ minor: release });
try {
	const version = await installAddOns(server);
	const bindings = (await list(server, 'clusterrolebindings')).flatMap(({ metadata, roleRef, subjects = [] }) => {
		const [subject] = subjects;
		const origin = metadata.labels?.['kubernetes.io/bootstrapping'] ? 'kubernetes' : 'kubeadm';
		return subjects.length === 1 && accounts.test(subject?.name ?? '')
			? [{ name: metadata.name, role: roleRef?.name, subject, origin }]
			: [];
	});
	const rules = (await list(server, 'clusterroles'))
		.filter(({ metadata }) => bindings.some(({ role }) => role === metadata.name))
		.flatMap(({ metadata, rules: own = [] }) => own.map(rule => ({ role: metadata.name, rule })));
	const updated = {
		origins: { ...table.origins, [minor]: version },
		bindings: withRelease(table.bindings, bindings),
		rules: withRelease(table.rules, rules),
	};
	await writeTable('system-roles.json', updated);
	await writeTable('kubeadm-roles.json', await listRolesOfKubeadm(server));
	console.log(`${version}: ${bindings.length} bindings, ${rules.length} rules.`);
} finally {
	await server.close();
}
