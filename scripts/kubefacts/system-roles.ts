import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { newestApi } from '../../src/config/schema/kubeadm-migration.ts';
import { startKubeApiServer, type KubeApiServer } from '../../test/support/kube-apiserver.ts';
import { run } from '../setup/exec.mjs';
import { ensureKubernetes } from '../setup/kubernetes.mjs';
import type { ReleaseSources } from './release.ts';
import { readTable, writeTable } from './tables.ts';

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

async function installAddOns(server: KubeApiServer, minor: number): Promise<void> {
	const { file, version } = await ensureKubernetes('kubeadm', `1.${minor}`);
	const apiVersion = newestApi(minor);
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

function withRelease(before: readonly Row[], found: readonly object[], minor: number): Row[] {
	const known = new Map(before.map(({ minors, ...row }) => [JSON.stringify(row), minors]));
	const present = new Set(found.map(row => JSON.stringify(row)));
	return [...new Set([...known.keys(), ...present])].sort().flatMap(row => {
		const others = (known.get(row) ?? []).filter(each => each !== minor);
		const minors = present.has(row) ? [...others, minor].sort((a, b) => a - b) : others;
		return minors.length > 0 ? [{ ...JSON.parse(row), minors }] : [];
	});
}

interface RoleTable {
	readonly origins: Readonly<Record<string, string>>;
	readonly bindings: readonly Row[];
	readonly rules: readonly Row[];
}

const folder = 'kubernetes/analysis/roles';

/** The default roles or bindings of the API server. Kubernetes keeps them in files, which its own tests compare with the code. */
function readPolicy(sources: string, kind: 'roles' | 'role-bindings'): Listed[] {
	const testData = join(sources, 'plugin/pkg/auth/authorizer/rbac/bootstrappolicy/testdata');
	return ['cluster', 'controller'].flatMap(
		owner => parse(readFileSync(join(testData, `${owner}-${kind}.yaml`), 'utf8')).items,
	);
}

/** Rows are compared as JSON, so their keys need one order: that of the API server. */
function inOrder(value: object = {}): object {
	const keys = 'verbs apiGroups resources resourceNames nonResourceURLs kind apiGroup name namespace'.split(' ');
	return JSON.parse(JSON.stringify(value, keys));
}

/**
 * Writes the ClusterRoles and bindings of the components into their table, and the roles with which kubeadm lets nodes join. The
 * kubeadm of the release creates its own in the API server of the tests.
 */
export async function updateSystemRoles({ minor, patch, folderOf }: ReleaseSources): Promise<string> {
	const table = readTable<RoleTable>(`${folder}/system-roles.json`);
	const server = await startKubeApiServer();
	try {
		await installAddOns(server, minor);
		const listAll = async (kind: 'roles' | 'role-bindings'): Promise<Listed[]> => [
			...readPolicy(folderOf('kubernetes'), kind),
			...(await list(server, `cluster${kind.replace('-', '')}`)).filter(each => !isBootstrapped(each)),
		];
		const bindings = (await listAll('role-bindings')).flatMap(binding => {
			const { metadata, roleRef, subjects = [] } = binding;
			const [subject] = subjects;
			const origin = isBootstrapped(binding) ? 'kubernetes' : 'kubeadm';
			return subjects.length === 1 && accounts.test(subject?.name ?? '')
				? [{ name: metadata.name, role: roleRef?.name, subject: inOrder(subject), origin }]
				: [];
		});
		const rules = (await listAll('roles'))
			.filter(({ metadata }) => bindings.some(({ role }) => role === metadata.name))
			.flatMap(({ metadata, rules: own }) => (own ?? []).map(rule => ({ role: metadata.name, rule: inOrder(rule) })));
		await writeTable(`${folder}/system-roles.json`, {
			origins: { ...table.origins, [minor]: `1.${minor}.${patch}` },
			bindings: withRelease(table.bindings, bindings, minor),
			rules: withRelease(table.rules, rules, minor),
		});
		await writeTable(`${folder}/kubeadm-roles.json`, await listRolesOfKubeadm(server));
		return `${bindings.length} bindings, ${rules.length} rules`;
	} finally {
		await server.close();
	}
}

function isBootstrapped({ metadata }: Listed): boolean {
	return metadata.labels?.['kubernetes.io/bootstrapping'] !== undefined;
}
