import { globSync, readFileSync } from 'node:fs';
import type { Cause } from '../src/engine/cause.ts';

/** The heading for the first part of an ID, in the order of the page. */
const headings: Readonly<Record<string, string>> = {
	etcd: 'etcd',
	kubernetes: 'Kubernetes',
	'cluster-api': 'Cluster API',
	host: 'Nodes',
	config: 'Files',
	log: 'Logs',
};

const introduction = [
	'# Causes',
	'Generated from the causes by `npm run generate`. A cause says why something fails and what to do. A [report](report.md) lists the findings that it explains below it. The JSON report has its ID in `cause`.',
];

/** The texts of the files that define causes. Those of etcd are first, because they describe an ID that another source shares. */
export function readCauseSources(): string[] {
	const paths = ['src/causes/etcd/**/*.ts', 'src/causes/**/*.ts'].flatMap(pattern => globSync(pattern).sort());
	return [...new Set(paths)].map(path => readFileSync(path, 'utf8'));
}

/** `docs/causes.md`: every cause with the comment above it in `sources`, and the checks that it explains. */
export function causesPage(causes: readonly Cause[], sources: readonly string[]): string {
	// The same fault has one ID for every access.
	const distinct = [...Map.groupBy(causes, ({ id }) => id).values()].flatMap(alike =>
		alike.slice(0, 1).map(first => ({ ...first, explains: alike.flatMap(({ explains }) => explains) })),
	);
	const entries = distinct.flatMap(cause => describeCause(cause, sources)).sort((a, b) => (a.id < b.id ? -1 : 1));
	const byKind = Map.groupBy(entries, ({ id }) => id.replace(/\/.*/, ''));
	const unknownKind = [...byKind.keys()].find(kind => !Object.hasOwn(headings, kind));
	if (unknownKind !== undefined) {
		throw new Error(`scripts/causes-page.ts has no heading for causes of the kind "${unknownKind}".`);
	}
	const sections = Object.entries(headings).flatMap(([kind, heading]) => {
		const texts = (byKind.get(kind) ?? []).map(({ text }) => text);
		return texts.length === 0 ? [] : [`## ${heading}`, ...texts];
	});
	return `${[...introduction, ...sections].join('\n\n')}\n`;
}

/** One entry for each public ID of the cause. */
function describeCause(cause: Cause, sources: readonly string[]): { id: string; text: string }[] {
	const comment = findComment(cause.id, sources);
	const checks = [...new Set(cause.explains)].sort().map(check => `[${check}](checks.md#${check.replace('/', '')})`);
	const explained = [...checks, ...(cause.explainsAny ? ['other findings about the same component or node'] : [])];
	return (cause.variants?.() ?? [cause]).map(({ id, title }) => ({
		id,
		text: [`### ${id}`, `**${title}.** ${comment}`, `_Explains:_ ${explained.join(', ')}`].join('\n\n'),
	}));
}

/** The comment above the statement or the row that contains the ID. */
function findComment(id: string, sources: readonly string[]): string {
	const comment = String.raw`/\*\*((?:(?!\*/)[\s\S])*)\*/`;
	const sameDefinition = String.raw`(?:(?!\n\n|;\n|/\*\*|\bid: )[\s\S])*`;
	const pattern = new RegExp(`${comment}${sameDefinition}id: '${id}'`);
	const [text] = sources.filter(each => each.includes(`id: '${id}'`)).flatMap(each => pattern.exec(each)?.[1] ?? []);
	if (text === undefined) {
		throw new Error(`The cause ${id} has no comment above it that says when it applies.`);
	}
	return text
		.replace(/^\s*\*/gm, ' ')
		.replace(/\s+/g, ' ')
		.trim();
}
