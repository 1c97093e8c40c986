import type { StaticPodFile } from '../../model/derived-facts.ts';
import type { Finding } from '../../model/finding.ts';
import { memberBeside, type ManifestSet } from '../parse/index.ts';

/** The names that kubeadm gives its manifests. */
const manifestName = /(?:^|[/\\])(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)\.yaml$/;
/** Only lines that mean the same wherever the mistake is. */
const flagLine = /^[ \t]*- --([\w-]+)=([\w,./:=-]+)\r?$/gm;

/** The static pods whose files are not valid YAML. Their names and their flags still show whose they are. */
export function findUnreadablePods(errors: readonly Finding[], set: ManifestSet): StaticPodFile[] {
	return errors.flatMap(({ check, subject, location }) => {
		const file = set.files.find(({ source }) => source.path === location?.file);
		if (check !== 'config/yaml-invalid' || subject.kind !== 'file' || !file || file.descriptions.length > 0) {
			return [];
		}
		const { path, text } = file.source;
		const [, component] = manifestName.exec(path) ?? [];
		const flags = Object.fromEntries([...text.matchAll(flagLine)].map(([, name = '', value = '']) => [name, value]));
		const memberName = component === 'etcd' ? flags['name'] : undefined;
		const node = memberName ?? memberBeside(path, set);
		return component === undefined || node === undefined
			? []
			: { document: subject.document, node, component, flags, ...(memberName !== undefined && { memberName }) };
	});
}
