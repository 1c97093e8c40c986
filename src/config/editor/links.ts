import { entriesOf, itemSites, rootOf, scalarOf, type Site } from '../analysis/config-tree.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import type { ParsedFile } from '../parse/parse.ts';
import { rangeOfSite } from '../parse/site-at.ts';
import type { Range } from '../parse/source.ts';
import { factsOfField, factsOfFlag, type SettingFacts } from '../schema/setting-facts.ts';
import { meaningsOf, surroundingsOf, type Meaning } from './meaning.ts';

export interface PathIn {
	readonly path: string;
	readonly holds: NonNullable<SettingFacts['holds']>;
	readonly range: Range;
}

/** All paths of files and folders in the documents, without checking whether they exist. */
export function pathsIn(file: ParsedFile, targets: Targets): PathIn[] {
	return file.configs.flatMap(document => {
		const meaningOf = meaningsOf(document, surroundingsOf(document, file.configs, targets));
		return [...scalarsOf(rootOf(document))].flatMap(site => pathAt(site, file, meaningOf) ?? []);
	});
}

function* scalarsOf(site: Site): Generator<Site> {
	if (site.node.kind === 'scalar') {
		yield site;
	}
	for (const inner of [...entriesOf(site), ...itemSites(site)]) {
		yield* scalarsOf(inner);
	}
}

function pathAt(site: Site, file: ParsedFile, meaningOf: (site: Site) => Meaning | undefined): PathIn | undefined {
	const written = scalarOf(site)?.text ?? '';
	if (!/[/\\]/.test(written)) {
		return undefined;
	}
	const meaning = meaningOf(site);
	// systemd: a dash means that the file is optional.
	const path = (meaning?.text ?? '').replace(/^-(?=\/)/, '');
	const { holds } = meaning ? factsOf(meaning, site.document, site) : {};
	const range = holds && rangeOfSite(file, site, 'value');
	// Only the path becomes a link, without `--flag=` and quotes.
	const start = range && file.source.text.slice(range.start, range.end).lastIndexOf(path);
	return holds && range && start !== undefined && start >= 0 && isPath(path)
		? { path, holds, range: { start: range.start + start, end: range.start + start + path.length } }
		: undefined;
}

function factsOf(meaning: Meaning, document: ConfigDocument, { path }: Site) {
	return meaning.kind === 'flag'
		? factsOfFlag(meaning.component, meaning.flag)
		: factsOfField(document.kind, document.apiVersion, path);
}

/** Excludes URLs and network shares: checking them would open a connection. */
function isPath(path: string): boolean {
	return path.length > 1 && !/^(?:[\\/]{2}|[a-z][a-z0-9+.-]+:)/i.test(path);
}
