import type { Uri } from 'vscode';
import { formatDuration } from '../../../base/duration.ts';
import { t } from '../../../base/localize.ts';
import { rootOf } from '../../../config/analysis/config-tree.ts';
import type { ParsedFile } from '../../../config/parse/index.ts';
import { settingOf } from '../../../config/schema/components.ts';
import { readComponents } from '../../../config/schema/read-components.ts';
import { describeRestart } from '../../../etcd/analysis/process/describe-restart.ts';
import type { App } from '../../app.ts';
import { belongsTo } from '../belongs-to.ts';

/** What is known, without connecting, of the quorum in each running cluster to which a manifest belongs. */
export async function describeQuorumOfFile(app: App, uri: Uri, file: ParsedFile): Promise<string | undefined> {
	const etcd = file.configs.flatMap(each => readComponents(rootOf(each))).find(({ name }) => name === 'etcd');
	const member = etcd && { name: settingOf(etcd, 'name')?.text };
	const lines: string[] = [];
	for (const { key, name, access } of await app.clusters.all()) {
		const { facts, health } = app.clusters.stateOf(key);
		const state =
			access.kind === 'connection' || access.kind === 'context' ? describeRestart(facts, member) : undefined;
		if (state !== undefined && health.at !== undefined && (await belongsTo(app, key, uri, file))) {
			const age = formatDuration(Date.now() - health.at);
			lines.push(
				health.isLive
					? t('{0}: {1}', name, state)
					: t('{0}, as seen {1} ago: {2} Diagnose it again to be sure.', name, age, state),
			);
		}
	}
	return lines.length > 0 ? lines.join('\n') : undefined;
}
