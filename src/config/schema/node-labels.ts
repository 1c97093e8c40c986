import { t } from '../../base/localize.ts';

/** Labels of Kubernetes that a kubelet can set. Source: `IsKubeletLabel` in k8s.io/kubernetes. */
const allowed =
	/^(?:(?:[\w-]+\.)*(?:kubelet|node)\.kubernetes\.io\/|kubernetes\.io\/(?:hostname|arch|os)$|beta\.kubernetes\.io\/(?:arch|os|instance-type)$|(?:failure-domain\.beta|topology)\.kubernetes\.io\/(?:region|zone)$)/;

/** Whether the kubelet exits because of this label, such as `node-role.kubernetes.io/worker=`. */
export function isRefusedLabel(label: string): boolean {
	const key = label.trim().split('=')[0] ?? '';
	return /^(?:[^/]+\.)?(?:kubernetes|k8s)\.io\//.test(key) && !allowed.test(key);
}

export function refusedLabel(label: string): string {
	return t('The kubelet cannot set "{0}". Use `kubectl label node NODE KEY=VALUE`.', label.trim());
}
