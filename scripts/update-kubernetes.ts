/**
 * `npm run update-kubernetes -- 1.39.0` adds a release of Kubernetes to all generated tables, and lists what a person must
 * still read. It builds kubeadm of that release once, which takes some minutes.
 */
import { join } from 'node:path';
import { builtInResources } from '../src/backup/built-in-resources.ts';
import { newestKubernetes } from '../src/config/schema/kubernetes-versions.ts';
import { findApiOrigin, updateApis } from './kubefacts/apis.ts';
import { updateFlags } from './kubefacts/flags.ts';
import { updateMessages } from './kubefacts/messages.ts';
import { writeReadingList } from './kubefacts/reading-list.ts';
import { releaseSources } from './kubefacts/release.ts';
import { updateSystemRoles } from './kubefacts/system-roles.ts';
import { readTable, writeTable } from './kubefacts/tables.ts';
import { pinTestModule } from './kubefacts/test-module.ts';
import { run, step } from './setup/exec.mjs';
import { ensureKubernetes } from './setup/kubernetes.mjs';

const asked = Number(process.argv[2]?.split('.')[1]);
if (asked < newestKubernetes.minor || asked > newestKubernetes.minor + 1) {
	throw new Error(`The tables end at 1.${newestKubernetes.minor}. Name a release of that version, or of the next one.`);
}
const sources = await releaseSources(process.argv[2]);
const { minor, patch, work } = sources;
const version = `1.${minor}.${patch}`;

await step('Module for the tests', () => pinTestModule(minor, patch, sources.folderOf('kubernetes')));
await step('kubeadm', async () => (await ensureKubernetes('kubeadm', `1.${minor}`)).version);
const changes = await updateFlags(sources);
const served = await updateApis(sources);
await step('System roles', () => updateSystemRoles(sources));
const changedFields = updateMessages(sources.folderOf('api'), sources.folderOf('apimachinery'));
await step('etcd of kubeadm', updateEtcdTag);

const diffs = await writeReadingList(findApiOrigin(minor - 1).slice(2), version.slice(2), join(work, `read-${minor}`));

print('Compare these changes with the release notes, and add the allowed values of new flags', changes);
print('Make sure that these fields of stored objects still decode backups of older releases', changedFields);
print('Add those of these kinds that are stored to src/backup/built-in-resources.ts', served.filter(isMissingInBackup));
print('Read these changes of the sources', diffs);
print('Read these pages', [
	`CHANGELOG-1.${minor}.md of Kubernetes, for src/app/upgrade/release-notes.ts and src/config/upgrade/changed-defaults.ts`,
	'RELEASES.md of containerd, for src/app/upgrade/runtimes.ts',
]);
print('Then run', [
	`node scripts/compare-flags.ts ${version}, which lists command lines that lint and a component judge differently`,
	'npm run generate && npm run check',
	`npm test -- servers, which compares lint with kubeadm 1.${minor}`,
]);

/** The newest row of this table makes the release known to lint. */
async function updateEtcdTag(): Promise<string> {
	const { file, version: own } = await ensureKubernetes('kubeadm', `1.${minor}`);
	const images = await run(file, ['config', 'images', 'list', `--kubernetes-version=v${own}`]);
	const tag = /\/etcd:(\S+)/.exec(images)?.[1];
	if (tag === undefined) {
		throw new Error(`kubeadm lists no image of etcd:\n${images}`);
	}
	const path = 'config/schema/data/kubeadm-etcd.json';
	await writeTable(path, { ...readTable<object>(path), [minor]: tag });
	return tag;
}

/** `type` is a line such as `batch/v1 CronJob`. Only stable APIs count. Reviews are never stored. */
function isMissingInBackup(type: string): boolean {
	const [apiVersion = '', kind = ''] = type.split(' ');
	const isListed = Object.values(builtInResources)
		.flat()
		.some(row => row.replace(/^[*+]+/, '').startsWith(`${kind} `));
	return /\/v\d+$/.test(apiVersion) && !kind.endsWith('Review') && !isListed;
}

function print(title: string, lines: readonly string[]): void {
	console.log(`\n${title}:\n${(lines.length > 0 ? lines : ['None.']).map(line => `  ${line}`).join('\n')}`);
}
