import * as v from 'valibot';
import { forFrontEnd } from '../base/front-end.ts';
import { t } from '../base/localize.ts';
import { programOf } from '../base/shell/shell-words.ts';
import { containerStart } from '../config/parse/command-line.ts';
import { isMember, setupOf, yamlObjectOf, type EtcdSetup } from './etcd-setup.ts';
import type { Entry, HostFacts } from './host-facts.ts';
import { absolutePath, folderOf, isInside } from './paths.ts';

/** The kubelet's manifest folder with kubeadm. */
export const manifestFolder = '/etc/kubernetes/manifests';

/** Plans move manifests to a subfolder of this one. */
export const keptManifests = '/etc/kubernetes/quorum-recovery';

/** A manifest that starts etcd. */
export interface EtcdPod extends EtcdSetup {
	/** With its namespace, unless that is `kube-system`. */
	readonly name: string;
	readonly image: string;
	readonly manifest: { readonly path: string; readonly text: string; readonly isLive: boolean };
}

const words = v.nullish(v.array(v.pipe(v.unknown(), v.transform(String))), []);
const optionalText = v.nullish(v.string());

const podSchema = v.object({
	metadata: v.nullish(v.object({ name: optionalText, namespace: optionalText })),
	spec: v.object({
		containers: v.array(
			v.object({
				image: optionalText,
				command: words,
				args: words,
				workingDir: optionalText,
				env: v.nullish(v.array(v.object({ name: v.string(), value: v.optional(v.unknown()) })), []),
				volumeMounts: v.nullish(
					v.array(
						v.object({ name: v.string(), mountPath: v.string(), subPath: optionalText, subPathExpr: optionalText }),
					),
					[],
				),
			}),
		),
		volumes: v.nullish(
			v.array(v.object({ name: v.string(), hostPath: v.nullish(v.object({ path: v.string() })) })),
			[],
		),
	}),
});

/** The files that the kubelet reads: all without a leading dot, whatever their extension, but none in subfolders. */
export function filesIn(facts: HostFacts, folder: string): Entry[] {
	facts.ask('folder', folder);
	const files = facts.all('file').filter(({ subject }) => isLive(subject, folder));
	return [...new Map(files.map(file => [file.subject, file])).values()];
}

function isLive(path: string, folder: string): boolean {
	return path === folder || (folderOf(path) === folder && !path.startsWith(`${folder}/.`));
}

/** Those with the usual extension come first, because the others are copies. */
export function livePodsOf(facts: HostFacts, folder: string): EtcdPod[] {
	const rankOf = ({ manifest: { path } }: EtcdPod) => (path.endsWith('/etcd.yaml') ? 0 : /\.ya?ml$/.test(path) ? 1 : 2);
	return filesIn(facts, folder)
		.flatMap(({ subject, text }) => podOf(facts, subject, text, folder) ?? [])
		.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/**
 * For each pod, the manifest that was moved out of the kubelet's folder last. Moving a file sets its change time and the
 * modification time of the folder. A manifest that is older than the folder's last change can be an outdated backup.
 */
export function movedPodsOf(facts: HostFacts, folder: string): EtcdPod[] {
	facts.ask('moved', folder);
	const changeOf = ({ manifest }: EtcdPod) => timeOf(facts.get('changed', manifest.path));
	const folderChange = timeOf(facts.get('folder', folder));
	const isLastChange = (pod: EtcdPod) => Math.abs(changeOf(pod) - folderChange) < sameMomentMs;
	const pods = facts
		.all('moved')
		.filter(({ subject }) => !isLive(subject, folder) && !subject.endsWith('/.quorum-etcd.yaml'))
		.flatMap(({ subject, text }) => podOf(facts, subject, text, folder) ?? [])
		.toSorted((a, b) => Number(isLastChange(b)) - Number(isLastChange(a)) || changeOf(b) - changeOf(a));
	return [...Map.groupBy(pods, ({ name }) => name).values()].flatMap(([newest, ...older]) => {
		if (!newest) {
			return [];
		}
		// A manifest is often moved together with its copies.
		const isOriginal = ({ manifest }: EtcdPod) =>
			manifest.path.endsWith('/etcd.yaml') &&
			(newest.manifest.path.startsWith(manifest.path) || isOfPlan(manifest.path, newest));
		const all = [newest, ...older];
		const original = all.find(pod => isOriginal(pod) && changeOf(newest) - changeOf(pod) < togetherMs);
		const last = original ?? newest;
		if (isLastChange(newest) && last.dataDir === newest.dataDir) {
			return last;
		}
		const { path } = last.manifest;
		const isBackup = isInside(path, keptManifests) || path.includes('/kubeadm-backup-');
		const isDoubtful =
			(isBackup && changeOf(last) < folderChange) || all.some(({ dataDir }) => dataDir !== last.dataDir);
		const unclear = forFrontEnd({
			commandLine: t(
				'{0} may not be the manifest with which etcd ran last. Set "backedup_manifest" in the hosts file to the right one.',
				path,
			),
			editor: t(
				'{0} may not be the manifest with which etcd ran last. Name the right one with "backedup_manifest" in a hosts file.',
				path,
			),
		});
		return isDoubtful ? { ...last, unclear } : last;
	});
}

/** The two times of one `rename` can differ by a tick of the kernel's clock. */
const sameMomentMs = 20;

const togetherMs = 60_000;

/** Whether the plan that kept a manifest at `path` has also kept this one. */
function isOfPlan(path: string, { manifest }: EtcdPod): boolean {
	return isInside(path, keptManifests) && isInside(manifest.path, folderOf(path));
}

/** From the format of `stat` in UTC; 0 if there is none. */
function timeOf(text = ''): number {
	return Date.parse(`${text.trim().replace(' ', 'T').replace(/ .*/, '').slice(0, 23)}Z`) || 0;
}

export function podOf(facts: HostFacts, path: string, text: string, folder: string): EtcdPod | undefined {
	const parsed = v.safeParse(podSchema, text.includes('etcd') ? yamlObjectOf(text) : undefined);
	const pod = parsed.success ? parsed.output : undefined;
	const container = pod?.spec.containers.find(({ command, args }) => programOf([...command, ...args][0]) === 'etcd');
	if (!pod || !container) {
		return undefined;
	}
	const { args, variables } = containerStart([...container.command, ...container.args].slice(1), container.env);
	const mounts = container.volumeMounts.map(({ name, mountPath, subPath, subPathExpr }) => {
		const volume = pod.spec.volumes.find(each => each.name === name)?.hostPath?.path;
		const below = subPath ?? containerStart([subPathExpr ?? ''], container.env).args.join('');
		return { path: absolutePath(mountPath), hostPath: volume && absolutePath(`${volume}/${below}`) };
	});
	const setup = setupOf(facts, { args, variables, mounts, directory: container.workingDir ?? undefined });
	const name = pod.metadata?.name ?? 'etcd';
	const namespace = pod.metadata?.namespace ?? 'kube-system';
	const own = {
		name: namespace === 'kube-system' ? name : `${namespace}/${name}`,
		image: container.image ?? '',
		manifest: { path, text, isLive: isLive(path, folder) },
	};
	if (setup.dataDir?.includes('$(')) {
		const unclear = t('The data directory {0} contains a variable whose value is not known.', setup.dataDir);
		return { ...own, flags: setup.flags, mounts, unclear };
	}
	return isMember(args) ? { ...setup, ...own } : undefined;
}
