import * as v from 'valibot';
import { stray } from '../fix.ts';
import { flag, schemaOf, text, texts, textsByName, type Infer } from '../../base/schema.ts';
import { certificate } from '../values.ts';
import { path } from '../yaml-path.ts';

/**
 * Aliases and merge keys are resolved; values that are too large or recursive become opaque scalars. A placeholder can add
 * fields to a map that `isOpen`.
 */
export type ConfigNode =
	| { readonly kind: 'map'; readonly entries: readonly ConfigEntry[]; readonly isOpen?: true }
	| { readonly kind: 'list'; readonly items: readonly ConfigNode[] }
	| ConfigScalar;

export interface ConfigEntry {
	readonly key: string;
	readonly value: ConfigNode;
	/** Overrides a key from `<<`, which strict parsers report as a duplicate. */
	readonly overrides?: true;
}

export type ConfigScalar = Infer<typeof scalar>;
const scalar = v.object({
	kind: v.literal('scalar'),
	/** By the YAML 1.1 rules of Kubernetes: `yes` and `on` are of type `bool`. */
	type: v.picklist(['string', 'bool', 'int', 'float', 'null']),
	/** Unquoted; plain scalars as written. */
	text,
	/** A placeholder, or a value that was not parsed: it cannot be judged. */
	opaque: v.exactOptional(v.literal(true)),
});

const child: v.GenericSchema<ConfigNode> = v.lazy(() => node);
const entry = v.object({ key: text, value: child, overrides: v.exactOptional(v.literal(true)) });
const node = schemaOf<ConfigNode>()(
	v.variant('kind', [
		v.object({ kind: v.literal('map'), entries: v.array(entry), isOpen: v.exactOptional(v.literal(true)) }),
		v.object({ kind: v.literal('list'), items: v.array(child) }),
		scalar,
	]),
);

/**
 * Rules assume that a known program reads exactly the text of a document. These are the signs against that: another tool
 * completes the text first, or another program reads it, or none.
 */
const doubtSigns = [
	'kustomization-patch',
	'kustomization-base',
	'metadata',
	'patch-directive',
	'kubeadm-patch',
	'template',
	'template-folder',
	'here-document',
	'notes',
	'example',
	'test-data',
	'foreign-image',
] as const;

export type Doubt = Infer<typeof doubt>;
const doubt = v.object({
	sign: v.picklist(doubtSigns),
	/** What shows it, such as the path of a kustomization or the name of an image. */
	evidence: text,
	/** Set if it applies only below this path, such as to one container. */
	within: v.exactOptional(path),
});

/** One document as written: decoders differ in how they treat duplicate keys, wrong case and missing quotes. */
export type ConfigDocument = Infer<typeof configDocument>;
export const configDocument = v.object({
	id: text,
	/** Detected from the content: `kubeadm/ClusterConfiguration`, `static-pod`, `etcd-config`; `empty` has only comments, and in `invalid`, a syntax error hides the kind. */
	kind: text,
	apiVersion: text,
	/** A program reads the documents of one bundle together: those of one file, or of one value of a ConfigMap. */
	bundle: text,
	root: node,
	/** In a template: `root` with what its conditions and loops can add. These settings need not occur together. */
	withBranches: v.exactOptional(node),
	/** Messages of YAML errors; `Anchor` of kind `syntax` refers to them by index. */
	errors: texts,
	/** `errors` are those of the document that contains this one. */
	isInInvalid: v.exactOptional(v.literal(true)),
	/** The cause of the first error, if it is one that a quick fix repairs. */
	stray: v.exactOptional(stray),
	/** The `---` before it is missing: programs read it and the previous one as one document. */
	lacksSeparator: v.exactOptional(v.literal(true)),
	/** Embedded in a document of another program, which sets the kind and missing fields. */
	isPart: v.exactOptional(v.literal(true)),
	/** A part of no other document: its script can append to it, or its template leave it out. */
	isUnfinished: v.exactOptional(v.literal(true)),
	/** Signs that its program does not read exactly this text. Missing if there are none. */
	doubts: v.exactOptional(v.array(doubt)),
	/** Kubernetes version that the surrounding documents specify. */
	kubernetes: v.exactOptional(text),
	/** Equal for files in one folder; opaque. */
	folder: v.exactOptional(text),
	/** Distribution, where K3s and RKE2 differ. */
	distribution: v.exactOptional(v.picklist(['k3s', 'rke2'])),
});

export type ComponentSpec = Infer<typeof componentSpec>;
export const componentSpec = v.object({
	document: text,
	component: text,
	/** The etcd member that the file configures; missing if it is for all members. */
	memberName: v.exactOptional(text),
	/** Without the leading dashes. */
	flags: textsByName,
	version: v.exactOptional(text),
	/** True if the tool that reads the file sets further flags: a flag that is missing here may be set. */
	isPartial: v.exactOptional(flag),
	/** For a file of etcd: where the paths in `flags` are on the host. Missing if the file does not show that. */
	mounts: v.exactOptional(v.array(v.object({ path: text, hostPath: v.exactOptional(text) }))),
	/** For a KubeletConfiguration: its known top-level fields, many of which have no flag. */
	kubeletKeys: v.exactOptional(v.array(text)),
});

/** A certificate file in the workspace, and the flag that refers to it. */
export type CertificateFile = Infer<typeof certificateFile>;
export const certificateFile = v.object({
	document: text,
	flag: text,
	/** The first certificate of the file; the others are its issuers. */
	certificate,
});

export type Targets = Infer<typeof targets>;
export const targets = v.object({ kubernetes: v.exactOptional(text), etcd: v.exactOptional(text) });
