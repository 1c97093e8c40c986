import { dirname } from 'node:path';
import { workspace } from 'vscode';
import { readTexts } from '../files/manifest-files.ts';

/** An etcd cluster that files of the workspace describe. */
export interface FoundCluster {
	/** Relative to the workspace. */
	readonly folder: string;
	readonly endpoints: readonly string[];
	readonly members: number;
}

/** Files of etcd by their usual names; others are found by a saved connection. */
const likely = '**/*etcd*.{yaml,yml,conf,env}';
const maxFiles = 100;

/** The largest etcd cluster in the files of a trusted workspace. Connects to nothing. */
export async function findCluster(): Promise<FoundCluster | undefined> {
	if (!workspace.isTrusted) {
		return undefined;
	}
	const files = await readTexts(await workspace.findFiles(likely, '**/{node_modules,.git}/**', maxFiles));
	const { parseFiles, specsOf } = await import('../../config/parse/index.ts');
	const found = files.flatMap(file =>
		specsOf(parseFiles([file]))
			.filter(({ component }) => component === 'etcd')
			.flatMap(({ flags }) => flags['advertise-client-urls']?.split(',')[0]?.trim() || [])
			.filter(url => URL.canParse(url))
			.map(url => ({ url, folder: dirname(file.path) })),
	);
	const [largest] = [...Map.groupBy(found, ({ folder }) => folder)].sort(([, a], [, b]) => b.length - a.length);
	return (
		largest && {
			folder: largest[0],
			endpoints: [...new Set(largest[1].map(({ url }) => url))],
			members: largest[1].length,
		}
	);
}
