import { forFrontEnd } from '../base/front-end.ts';
import { t } from '../base/localize.ts';
import { localOf } from './installation.ts';
import type { Remedy } from './remedy.ts';

/** Uploading a kubeadm file to its ConfigMap changes no node. */
export function describeRollout(): string {
	return forFrontEnd({
		commandLine: t('Apply the kubeadm file with `quorum apply FILE --ssh HOST…`, which changes one node at a time.'),
		editor: t('Apply the kubeadm file with Roll Out…, which changes one node at a time.'),
	});
}

/** A rollout needs ssh, which the nodes of a local cluster do not have. */
export const howToRollOut: Remedy = at => {
	const local = localOf(at);
	return local
		? t('{0} writes the files of these nodes, so make the change in its settings.', local.tool)
		: describeRollout();
};
