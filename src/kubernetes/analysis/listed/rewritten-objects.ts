import type { KubeObject } from '../../../model/kubernetes.ts';

const routineName =
	/(?:^|-)(?:status|leader|lock|election)(?:-|$)|^kube-root-ca\.crt$|^bootstrap-token-|^sh\.helm\.release\./;

/** Whether programs create or rewrite the object all the time, so that its changes say nothing. */
export function isRewrittenOften({ metadata }: KubeObject): boolean {
	return (
		routineName.test(metadata.name) || metadata.annotations?.['control-plane.alpha.kubernetes.io/leader'] !== undefined
	);
}
