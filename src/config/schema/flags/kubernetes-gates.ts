import gateData from '../data/kubernetes-gates.json' with { type: 'json' };
import { newestMinor, oldestMinor } from './kubernetes-flags.ts';

type Stage = readonly [since: number, stage: 'alpha' | 'beta' | 'ga' | 'deprecated', isOn: 0 | 1, isLocked?: 1];

/** A feature gate of Kubernetes. Versions are minor versions of Kubernetes 1.x. */
export interface KubernetesGate {
	/** Oldest first; missing if only the removal is known. */
	readonly stages?: readonly Stage[];
	/** The first version that rejects the gate. */
	readonly removed?: number;
	/** Missing for gates of all components. */
	readonly components?: readonly string[];
}

// Safe because a test validates every entry.
const gates = gateData as unknown as Readonly<Record<string, KubernetesGate>>;

export const kubernetesGateNames: readonly string[] = Object.keys(gates);

export function kubernetesGate(name: string): KubernetesGate | undefined {
	return Object.hasOwn(gates, name) ? gates[name] : undefined;
}

/** The stage of a gate in a version; undefined if the version does not have it. */
export function stageOf({ stages = [], removed = Infinity }: KubernetesGate, minor: number): Stage | undefined {
	return minor < removed ? stages.findLast(([since]) => since <= minor) : undefined;
}

/** Whether a version has a gate; without a version, whether any version in the tables has it. */
export function hasGate(name: string, minor: number | undefined): boolean {
	const gate = kubernetesGate(name);
	const minors = minor === undefined ? [oldestMinor, newestMinor] : [minor];
	return gate !== undefined && (minors.some(each => stageOf(gate, each)) || isBetween(gate, minor));
}

/** A gate that was added after the oldest version in the tables and removed before the newest one. */
function isBetween({ stages, removed = Infinity }: KubernetesGate, minor: number | undefined): boolean {
	return minor === undefined && (stages?.[0]?.[0] ?? 0) > oldestMinor && removed > oldestMinor;
}
