import type { Facts } from '../../model/facts.ts';
import type { Finding, Location } from '../../model/finding.ts';
import type { ObjectReference } from '../../model/kubernetes.ts';
import type { Layer } from '../../model/layer.ts';
import type { StateSource } from '../states/state-source.ts';

/** What members, hosts or an API server can add to the leads. Times are those of the machine of the diagnosis. */
export interface LeadSource {
	findParts(facts: Partial<Facts>, findings: readonly Finding[]): Part[];
	/** The most telling first. */
	readErrors?(facts: Partial<Facts>, part: Part): LoggedError[];
	/** The errors that go on in running components, and that healthy runs do not have. */
	listAnomalies?(facts: Partial<Facts>): Anomaly[];
	/** Those of all nodes, or of `suspects` and some of their peers. */
	readSheets(facts: Partial<Facts>, suspects: readonly string[]): Sheet[];
	/** What the installer generates in place of a sheet. */
	readBaseline?(facts: Partial<Facts>, sheet: Sheet): Baseline | undefined;
	/** What only its time shows, without an earlier state. */
	listChanges(facts: Partial<Facts>, parts: readonly Part[]): Change[];
	readonly states: StateSource;
}

/** Something that does not work. */
export interface Part {
	/** A program, or an object such as `Pod/shop/web-0`. */
	readonly component: string;
	/** Missing if it is not known on which node it fails. */
	readonly node?: string | undefined;
	readonly layer: Layer;
	/** It does not even run. */
	readonly isDown?: boolean | undefined;
	/** Its host shows it. What an API server says about that host can be old. */
	readonly isObserved?: boolean | undefined;
	/** It has been broken at least since then. */
	readonly since?: number | undefined;
	readonly object?: ObjectReference | undefined;
}

export interface LoggedError {
	readonly line: string;
	readonly count: number;
	readonly first?: number | undefined;
	/** Of a program whose earlier logs are gone. */
	readonly restarts?: number | undefined;
	/** Who logged it, which can be the kubelet of a pod. */
	readonly component: string;
	readonly node?: string | undefined;
	/** A file, or the command that prints it. */
	readonly source: string;
	/** It shows only that something else fails. */
	readonly isSymptom?: boolean | undefined;
}

export interface Anomaly extends LoggedError {
	readonly layer: Layer;
	/** Equal for the same error of the same program on other nodes. */
	readonly kind: string;
}

/** Settings of one node. Sheets with the same `component` and `kind` are compared. */
export interface Sheet {
	readonly node: string;
	/** Empty for the machine itself. */
	readonly component: string;
	readonly kind: string;
	/** The names and addresses of the node, in which it differs by nature. */
	readonly aliases: readonly string[];
	readonly settings: ReadonlyMap<string, Setting>;
	/** Where a setting that is missing would be. */
	readonly home?: Omit<Setting, 'value'> | undefined;
	/** It lists files, not values. */
	readonly listsFiles?: true;
	/** A setting that it lacks may only not have been read. */
	readonly isPartial?: true;
}

export interface Setting {
	readonly value: string;
	/** It is compared, but not shown. */
	readonly isDigest?: true;
	/** The file on the node that it is in, or that it is about. */
	readonly path?: string | undefined;
	readonly location?: Location | undefined;
}

export interface Baseline {
	/** Undefined for a setting that can have any value. */
	readonly values: ReadonlyMap<string, string | undefined>;
	/** Whether the installer leaves out a setting that `values` lacks. */
	isComplete(key: string, value: string): boolean;
	/** Many sound nodes differ from it, so a difference needs a further sign. */
	readonly isLoose?: true;
	/** It has the defaults of the program, and not what kubeadm writes. */
	readonly isDefault?: true;
}

export interface Change {
	readonly kind: 'file' | 'object' | 'certificate' | 'boot' | 'start';
	/** A path, an object, a member or a program. */
	readonly name: string;
	readonly node?: string | undefined;
	readonly at: number;
	/** The programs that it configures, or that started. */
	readonly components?: readonly string[];
	/** The lowest layer of `components`; missing for a file of the whole machine. */
	readonly layer?: Layer | undefined;
	/** The client that changed an object. */
	readonly by?: string | undefined;
}

/** The name under which a node, a member or an address is in the report, if its host was read. */
export function nameNode({ hosts = [] }: Partial<Facts>, name: string, address = ''): string {
	const host = hosts.find(
		each =>
			'state' in each &&
			(each.state.nodeName === name ||
				each.state.components.some(({ component, flags }) => component === 'etcd' && flags['name'] === name) ||
				(each.state.addresses.includes(address) && (hosts.length === 1 || !/^(?:127\.|::1$)/.test(address)))),
	);
	return host?.name ?? name;
}
