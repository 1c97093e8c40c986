import { isSecretName } from '../../base/secrets.ts';
import { shapeAt, shapeOf } from '../../config/schema/config-fields.ts';
import { containerdShape } from '../../config/schema/runtime/containerd-fields.ts';
import { etcdConfigKeys, etcdConfigMinors } from '../../config/schema/etcd/etcd-config-keys.ts';
import type { FieldShape } from '../../config/schema/field-shape.ts';
import { isKnownFlag } from './listed.ts';

/** The keys of a field, without indexes of lists. */
export type FieldPath = readonly string[];

const ofContainer = [
	'name|image|imagePullPolicy|workingDir|restartPolicy|terminationMessage(?:Path|Policy)',
	'ports\\.\\w+|resources\\.(?:limits|requests)\\..+|volumeMounts\\.\\w+|securityContext\\..+',
	'env\\.(?:name|valueFrom\\.\\w+\\.\\w+)|envFrom\\.\\w+\\.name',
	'\\w+Probe\\.(?:\\w+(?:Seconds|Threshold)|(?:httpGet|tcpSocket|grpc)\\.(?:host|port|scheme))',
];
const ofPod = [
	'apiVersion|kind|metadata\\.(?:name|namespace|uid|creationTimestamp|labels\\.(?:component|tier|k8s-app))',
	'metadata\\.annotations\\.kubeadm\\.kubernetes\\.io/[\\w.-]+',
	'spec\\.(?:host(?:Network|PID|IPC|Users)|priority(?:ClassName)?|(?:dns|restart)Policy|nodeName|serviceAccountName)',
	'spec\\.(?:securityContext\\..+|tolerations\\.(?:key|operator|effect)|hostAliases\\.(?:ip|hostnames))',
	'spec\\.volumes\\.(?:name|hostPath\\.(?:path|type)|emptyDir\\.(?:medium|sizeLimit)|\\w+\\.(?:name|secretName|claimName))',
	`spec\\.(?:initC|c)ontainers\\.(?:${ofContainer.join('|')})`,
];
const podField = new RegExp(`^(?:${ofPod.join('|')})$`);

export function isPodField(path: FieldPath): boolean {
	return podField.test(path.join('.'));
}

/** The page of a probe can contain a key. */
export function isHealthPage(page: string): boolean {
	return /^\/(?:(?:health|live|ready|readiness|liveness|ping|status|metrics|version)z?(?:\/[a-z]{1,12})?)?(?:\?|$)/.test(
		page,
	);
}

export const kubeletShape: FieldShape = shapeOf('kubelet.config.k8s.io/v1beta1', 'KubeletConfiguration') ?? {};

export function isKubeletField(path: FieldPath): boolean {
	return !path[0]?.startsWith('staticPodURL') && isInShape(kubeletShape, path);
}

/** The shape of version 1 has the tables of all versions. */
export const containerdFields: FieldShape = containerdShape(1);

export function isContainerdField(path: FieldPath): boolean {
	return !path.some(key => /^(?:auths?|headers)$/.test(key)) && isInShape(containerdFields, path);
}

export function isInShape(root: FieldShape, path: FieldPath): boolean {
	const shape = path.reduce<FieldShape | undefined>(
		(parent, key) => shapeAt(parent, Array.isArray(parent) ? [0, key] : [key]),
		root,
	);
	return path.length > 0 && shape !== undefined && shape !== 'any';
}

export const etcdKeys: readonly string[] = etcdConfigMinors.flatMap(minor => {
	const { keys, tls } = etcdConfigKeys(minor) ?? {};
	return Object.keys({ ...keys, ...tls });
});

export function isEtcdField(path: FieldPath): boolean {
	const key = path.at(-1) ?? '';
	return !isSecretName(key) && (etcdKeys.includes(key) || isKnownFlag('etcd', key));
}
