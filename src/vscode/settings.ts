import { ConfigurationTarget, workspace } from 'vscode';
import type { CheckSettings } from '../engine/check.ts';
import type { EtcdFiles } from '../etcd/connection/connection.ts';
import { parseDuration } from '../base/duration.ts';
import { ExpectedError } from '../base/errors.ts';
import { etcdRoutes } from '../kubernetes/analysis/etcd/etcd-routes.ts';
import type { Targets } from '../model/facts.ts';
import type { EtcdRoute } from '../model/kubernetes.ts';
import { severities, type Severity } from '../model/finding.ts';
import type { Scheduled } from '../operations/snapshot-schedule.ts';
import { parseVersion } from '../base/version.ts';
import { t } from '../base/localize.ts';
import { workspaceConnection, type SavedConnection } from './connection/saved-connection.ts';

/** All settings are read in this file. */
export interface RunSettings {
	readonly timeoutMs: number;
	readonly windowMs: number;
	readonly checks: CheckSettings;
	/** Number of runs to keep per cluster. */
	readonly keepRuns: number;
}

export function readRunSettings(): RunSettings {
	return {
		timeoutMs: durationOf('quorum.timeout', '5s'),
		windowMs: durationOf('quorum.metricsWindow', '10s'),
		checks: {
			severity: entriesOf('quorum.severity', isSeverityOrOff),
			params: entriesOf('quorum.parameters', value => typeof value === 'number'),
		},
		keepRuns: Math.max(0, Math.trunc(Number(valueOf('quorum.keepRuns'))) || 0),
	};
}

/** Whether a diagnosis opens the page of its cluster. */
export function opensPage(): boolean {
	return valueOf('quorum.openPage') !== false;
}

export interface KubernetesSettings {
	readonly kubeconfigs: readonly string[];
	readonly timeoutMs: number;
	readonly route: EtcdRoute;
	/** Whether events are stored on this machine. */
	readonly keepsEvents: boolean;
}

export function readKubernetesSettings(): KubernetesSettings {
	const route = String(valueOf('quorum.route'));
	return {
		kubeconfigs: listOf('quorum.kubeconfigs', undefined).filter(path => typeof path === 'string'),
		timeoutMs: durationOf('quorum.timeout', '5s'),
		route: etcdRoutes.find(each => each === route) ?? 'api',
		keepsEvents: valueOf('quorum.eventHistory') === true,
	};
}

/** Identifies a context, because two files can have one with the same name. */
interface NamedContext {
	readonly key: string;
	readonly context: { readonly name: string };
}

/** The etcd certificate files of a cluster, by context key or name. */
export function etcdFilesOf({ key, context }: NamedContext): EtcdFiles | undefined {
	const all: Readonly<Record<string, unknown>> = Object(valueOf('quorum.etcdCertificates'));
	const fields = Object(all[key] ?? all[context.name]);
	const named = etcdFileFields.filter(field => typeof fields[field] === 'string' && fields[field] !== '');
	return named.length === 0 ? undefined : Object.fromEntries(named.map(field => [field, fields[field]]));
}

const etcdFileFields = ['caFile', 'certFile', 'keyFile', 'serverName'] as const;

/** Saved in the user settings, because the paths are local. */
export async function rememberEtcdFiles({ key, context }: NamedContext, files: EtcdFiles | undefined): Promise<void> {
	const { [key]: _own, [context.name]: _named, ...others } = Object(valueOf('quorum.etcdCertificates'));
	const value = files === undefined ? others : { ...others, [key]: files };
	await workspace.getConfiguration().update('quorum.etcdCertificates', value, ConfigurationTarget.Global);
}

/** Interval and retention of scheduled snapshots, by connection. */
export interface SnapshotSettings {
	readonly scheduled: readonly Scheduled[];
	readonly keep: number;
}

/** Ignores invalid and too short intervals, which the settings editor marks. */
export function readSnapshotSchedule(): SnapshotSettings {
	const entries = Object.entries(Object(valueOf('quorum.snapshotSchedule')));
	const scheduled = entries.flatMap(([name, text]) => {
		const everyMs = typeof text === 'string' ? parseDuration(text) : undefined;
		return everyMs === undefined || everyMs < minIntervalMs ? [] : [{ name, everyMs }];
	});
	return { scheduled, keep: Math.max(1, Math.trunc(Number(valueOf('quorum.snapshotsKept'))) || usualKept) };
}

/** A snapshot reads the whole database of a member. */
const minIntervalMs = 10 * 60_000;
const usualKept = 14;

/** Default versions for files that do not specify them; invalid ones are ignored. */
export function readTargets(): Targets {
	const [kubernetes, etcd] = [valueOf('quorum.kubernetesVersion'), valueOf('quorum.etcdVersion')].map(value =>
		parseVersion(String(value)) ? String(value) : undefined,
	);
	return { ...(kubernetes !== undefined && { kubernetes }), ...(etcd !== undefined && { etcd }) };
}

/** The connections in the settings of each folder, and problems with invalid ones. */
export async function readConnections(): Promise<{ readonly saved: SavedConnection[]; readonly problems: string[] }> {
	const folders = workspace.workspaceFolders ?? [undefined];
	const saved = new Map<string, SavedConnection>();
	const problems = new Set<string>();
	for (const folder of folders) {
		for (const [index, value] of listOf('quorum.connections', folder?.uri).entries()) {
			// Keeps the schema library out of the activation.
			const { parseSetting } = await import('./connection/parse-setting.ts');
			const parsed = parseSetting(value, index);
			if (typeof parsed === 'string') {
				problems.add(parsed);
				continue;
			}
			const own = parsed.map(connection => workspaceConnection(connection, folder?.uri.toString()));
			// User and workspace settings are visible in every folder but must be listed once.
			own.forEach(each =>
				saved.set(JSON.stringify(each.connection), saved.get(JSON.stringify(each.connection)) ?? each),
			);
		}
	}
	return { saved: [...saved.values()], problems: [...problems] };
}

export function onConnectionSettingsChanged(listener: () => void): { dispose(): void } {
	return workspace.onDidChangeConfiguration(event => {
		if (event.affectsConfiguration('quorum.connections')) {
			listener();
		}
	});
}

function valueOf(name: string, scope?: Parameters<typeof workspace.getConfiguration>[1]): unknown {
	return workspace.getConfiguration(undefined, scope).get(name);
}

function listOf(name: string, scope: Parameters<typeof workspace.getConfiguration>[1]): readonly unknown[] {
	const value = valueOf(name, scope);
	return Array.isArray(value) ? value : [];
}

function durationOf(name: string, fallback: string): number {
	const text = String(valueOf(name) ?? fallback);
	const ms = parseDuration(text);
	if (ms === undefined) {
		throw new ExpectedError(t('Setting {0} must be a duration such as 5s or 500ms, not "{1}".', name, text), {
			next: 'open-settings',
		});
	}
	return ms;
}

/** Ignores invalid entries, which the settings editor marks. */
function entriesOf<T>(name: string, fits: (value: unknown) => value is T): Record<string, T> {
	const entries = Object.entries(Object(valueOf(name)));
	return Object.fromEntries(entries.filter((entry): entry is [string, T] => fits(entry[1])));
}

function isSeverityOrOff(value: unknown): value is Severity | 'off' {
	return value === 'off' || severities.some(severity => severity === value);
}
