import { EventEmitter, type Uri } from 'vscode';
import { memoize } from '../../base/memoize.ts';
import type { ParsedFile } from '../../config/parse/index.ts';
import type { KubeadmConfig, KubeObject } from '../../model/kubernetes.ts';
import { readPresent, type PresentConfiguration } from '../../operations/rollout/file-differences.ts';
import type { App } from '../app.ts';
import { readFileAnswers } from '../files/file-answers.ts';
import { belongsTo } from '../language/belongs-to.ts';

/** The configuration of a cluster, as it was last read. */
export interface KnownConfiguration {
	/** Of the cluster. */
	readonly name: string;
	readonly present: PresentConfiguration;
	readonly at: number;
}

/** What "Edit Cluster Configuration" has read, by the key of the cluster. It has secrets, and is never stored. */
const openedIn = memoize(({ clusters, editing }: App) => {
	const byKey = new Map<string, KnownConfiguration>();
	editing.own(clusters.onDidForget(key => byKey.delete(key)));
	return { byKey, changed: editing.own(new EventEmitter<void>()) };
});

export function rememberConfigMaps(app: App, key: string, name: string, configMaps: readonly KubeObject[]): void {
	const { byKey, changed } = openedIn(app);
	byKey.set(key, { name, present: readPresent(configMaps), at: Date.now() });
	changed.fire();
}

export function onDidRemember(app: App): EventEmitter<void>['event'] {
	return openedIn(app).changed.event;
}

/** The last known configuration of the cluster that a file belongs to. Connects to nothing. */
export async function findKnownConfiguration(
	app: App,
	uri: Uri,
	file: ParsedFile,
): Promise<KnownConfiguration | undefined> {
	const all = [...listNewest(app)];
	const answerOf = (key: string) => readFileAnswers(app.workspaceState, key).get(uri.toString());
	const isOwn = await Promise.all(all.map(async ([key]) => answerOf(key) ?? belongsTo(app, key, uri, file)));
	const own = all.filter((_each, index) => isOwn[index]);
	return (own.find(([key]) => answerOf(key)) ?? own[0])?.[1];
}

const readFacts = memoize((config: KubeadmConfig, configMaps: readonly KubeObject[]) =>
	readPresent(configMaps, config),
);

function listNewest(app: App): Map<string, KnownConfiguration> {
	const newest = new Map(openedIn(app).byKey);
	for (const { shown, diagnosis, facts } of app.clusters.states()) {
		const config = facts.kubeadmConfig?.config;
		if (!shown || !config || shown.source.kind === 'bundle' || app.backups.find(shown.source.key)) {
			continue;
		}
		const { key, name } = shown.source;
		// A poll keeps the ConfigMaps of an earlier one, so its time says nothing about them.
		const at = diagnosis?.report.takenAt ?? 0;
		if (at > (newest.get(key)?.at ?? -1)) {
			newest.set(key, { name, present: readFacts(config, facts.configMaps?.objects ?? []), at });
		}
	}
	return newest;
}
