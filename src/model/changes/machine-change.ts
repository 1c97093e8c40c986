import * as v from 'valibot';
import { flag, number, text, texts, type Infer } from '../../base/schema.ts';

/** The name of the host in the report, and the components that start again with the change. */
const site = { host: text, components: texts };

export type AccessChange = Infer<typeof accessChange>;
const accessChange = v.object({
	kind: v.literal('set-access'),
	...site,
	path: text,
	owner: v.exactOptional(text),
	group: v.exactOptional(text),
	/** As chmod takes it. */
	mode: v.exactOptional(text),
	isRecursive: v.exactOptional(flag),
});

export type ManifestChange = Infer<typeof manifestChange>;
const manifestChange = v.object({
	kind: v.literal('move-manifests'),
	...site,
	paths: texts,
	into: text,
	/** `into` is the folder that the kubelet reads. */
	isReturn: v.exactOptional(flag),
});

export type ServiceChange = Infer<typeof serviceChange>;
const serviceChange = v.object({
	kind: v.literal('run-service'),
	...site,
	/** After `resume`, the same process goes on. */
	action: v.picklist(['start', 'restart', 'resume']),
	/** For `start`: a unit that was turned off, and how. */
	turnedOff: v.exactOptional(v.object({ unit: text, state: v.picklist(['disabled', 'masked']) })),
	/** For `resume`. */
	pid: v.exactOptional(number),
});

export type KernelChange = Infer<typeof kernelChange>;
const kernelChange = v.object({
	kind: v.literal('set-kernel-parameter'),
	...site,
	name: text,
	value: text,
	was: text,
	/** Files that set another value at each boot. */
	wrongFiles: v.exactOptional(texts),
	/** The file that is to set it at each boot, if none does. */
	newFile: v.exactOptional(text),
});

/** What kubeadm must know about a node and its cluster to write a certificate or a kubeconfig. */
export type KubeadmSettings = Infer<typeof kubeadmSettings>;
const kubeadmSettings = v.object({
	/** Of Kubernetes, such as `v1.34.3`. */
	version: text,
	nodeName: text,
	address: text,
	port: number,
	/** Missing for the default. */
	certificatesDir: v.exactOptional(text),
	/** `controlPlaneEndpoint`. */
	endpoint: v.exactOptional(text),
	serviceRange: v.exactOptional(text),
	dnsDomain: v.exactOptional(text),
	/** The SANs of a certificate, besides those that kubeadm always adds. */
	names: texts,
	/** `encryptionAlgorithm` and `certificateValidityPeriod`, which only v1beta4 has. */
	algorithm: v.exactOptional(text),
	validity: v.exactOptional(text),
});

export type CredentialChange = Infer<typeof credentialChange>;
const credentialChange = v.object({
	kind: v.literal('remake-credentials'),
	...site,
	/** As `kubeadm init phase` takes it, such as `certs apiserver`. */
	phase: texts,
	/** The files that the phase writes. */
	paths: texts,
	/** Those of them that exist. kubeadm would keep them, so they move to `backup`. */
	existing: texts,
	backup: text,
	settings: kubeadmSettings,
	/** Only if the cluster's CA is external: the certificate of the other CA that signs this one. */
	ownAuthority: v.exactOptional(text),
});

export type AuthorityChange = Infer<typeof authorityChange>;
const authorityChange = v.object({
	kind: v.literal('restore-authority'),
	...site,
	path: text,
	/** The certificate of the CA in Base64, and the file from which it is. */
	der: text,
	source: text,
	/** Certificates on the host that it must have signed. */
	signed: texts,
	backup: text,
});

export type CertificateChange = Infer<typeof certificateChange>;
const certificateChange = v.object({
	kind: v.literal('restore-certificate'),
	...site,
	path: text,
	/** An earlier certificate in Base64, and the file with the key that it must match. */
	der: text,
	keyPath: text,
	backup: text,
});

export type RouteChange = Infer<typeof routeChange>;
const routeChange = v.object({
	kind: v.literal('set-route'),
	...site,
	action: v.picklist(['add', 'del']),
	/** As `ip route` takes it, such as `10.244.1.0/24 via 10.0.0.2`. */
	route: texts,
});

/** A change to a host that is not an edit of a file. */
export type MachineChange = Infer<typeof machineChangeShape>;
export const machineChangeShape = v.variant('kind', [
	accessChange,
	manifestChange,
	serviceChange,
	kernelChange,
	credentialChange,
	authorityChange,
	certificateChange,
	routeChange,
]);

/** What a plan does on the host for a change. The commands are those that the step prints. */
export interface MachineWork {
	/** Files that the commands write, create, move or delete. They are saved first, or noted as missing. One can be a link. */
	readonly files: readonly string[];
	/** Paths whose owner or mode the commands change, perhaps with all below them. These are noted first. */
	readonly accessOf: readonly string[];
	/** Without the start of the components. */
	readonly commands: readonly (readonly string[])[];
	/** What the way back needs besides the files, owners and modes. */
	readonly undo: readonly (readonly string[])[];
}
