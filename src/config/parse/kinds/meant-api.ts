import { nearest } from '../../../base/nearest.ts';
import { isPlaceholder } from '../../../base/placeholder.ts';
import { kindsOf, knownApiVersions } from '../../schema/config-fields.ts';

/** Kinds that other programs have too, such as the `Policy` of Kyverno: only a group close to ours counts. */
const commonKinds = /^(?:Policy|Cluster)$/;

/**
 * The API version that a document means if its group is misspelled or missing, so that one mistake does not switch all
 * rules off. Undefined if the group is right, or belongs to another program with a kind of the same name.
 */
export function findMeantApi(apiVersion: string, kind: string): string | undefined {
	const [group = '', version] = /^v\d\w*$/.test(apiVersion) ? ['', apiVersion] : apiVersion.split('/');
	const versions = knownApiVersions.filter(each => !each.includes('cluster.x-k8s') && kindsOf(each).includes(kind));
	const groups = versions.map(groupIn);
	if (apiVersion === '' || isPlaceholder(apiVersion) || knownApiVersions.some(each => groupIn(each) === group)) {
		return undefined;
	}
	const meant = nearest(group, groups, 3) ?? (commonKinds.test(kind) ? undefined : groups.find(isShortened(group)));
	const own = versions.filter(each => groupIn(each) === meant);
	return own.find(each => each.endsWith(`/${version}`)) ?? own.at(-1);
}

function groupIn(apiVersion: string): string {
	return apiVersion.split('/')[0] ?? '';
}

/** `kubeadm`, `kubelet.k8s.io` and `kubeadm.config.k8s.io` have no word of another project. */
function isShortened(written: string): (group: string) => boolean {
	const words = written.toLowerCase().replaceAll('-', '').split('.');
	return group => words.every(word => ['', 'config', 'kubernetes', ...group.split('.')].includes(word));
}
