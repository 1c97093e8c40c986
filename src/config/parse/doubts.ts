import { memoize } from '../../base/memoize.ts';
import { isPlaceholder } from '../../base/placeholder.ts';
import type { Doubt } from '../../model/doubt.ts';
import type { ConfigDocument, ConfigNode } from '../../model/facts.ts';
import { fieldAt, isOpaque, rootOf } from '../analysis/config-tree.ts';
import { hasPatchType, readFileName } from '../analysis/patch-names.ts';
import { findForeignImage } from '../schema/foreign-image.ts';
import { readComponents } from '../schema/read-components.ts';
import type { Reading } from './document.ts';
import type { SourceFile } from './source.ts';

/** Decides for each document of a file whether its program reads exactly this text, and adds the signs against that. */
export function addDoubts(source: SourceFile, { configs: documents, embedded }: Reading): readonly ConfigDocument[] {
	const ofFile =
		source.doubt ??
		findInName(source) ??
		findInManual(source, embedded) ??
		(embedded ? undefined : findInCommands(source, documents)) ??
		findInLineEnds(source, documents) ??
		documents.filter(canShowSigns).map(findMerging).find(Boolean);
	return documents.map(document => {
		const doubts = ofFile ? [ofFile] : canShowSigns(document) ? findOwn(document) : [];
		return doubts.length === 0 ? document : copyWith(document, doubts);
	});
}

/** One syntax error can change the whole tree. The documents of other programs have none, and can be many. */
function canShowSigns({ errors, kind }: ConfigDocument): boolean {
	return errors.length === 0 && !kind.startsWith('other/');
}

/** Results of rules are cached by document, so an unchanged document must stay the same object. */
const copiesOf = memoize((_document: ConfigDocument) => new Map<string, ConfigDocument>());

function copyWith(document: ConfigDocument, doubts: readonly Doubt[]): ConfigDocument {
	const [copies, key] = [copiesOf(document), JSON.stringify(doubts)];
	const copy = copies.get(key) ?? { ...document, doubts };
	copies.set(key, copy);
	return copy;
}

function findInName({ path }: SourceFile): Doubt | undefined {
	return hasPatchType(path) ? { sign: 'kubeadm-patch', evidence: readFileName(path) } : undefined;
}

export function isManualName(path: string): boolean {
	return /\.(?:mdx?|markdown|rst|adoc|org|html?)$/i.test(path);
}

function findInManual({ path, text }: SourceFile, embedded: Reading['embedded']): Doubt | undefined {
	const isManual = isManualName(path) || (embedded && /^\s{0,20}(?:```|~~~)/m.test(text));
	return isManual ? { sign: 'example', evidence: '' } : undefined;
}

/** `test` is also the name of a real cluster beside `prod`, as in `test/kubeadm.yaml` and `clusters/test/etcd/etcd.yaml`. */
const testFolder =
	/(?:^|\/)(examples|tests|test[-_]?data|fixtures|(?<!(?:cluster|env|environment|overlay|stage|site|inventor(?:y|ie))s?\/)test(?=\/[^/]+\/))\//i;

/** The sign in the folders of a file. `below`: its path, with `/`, from the folder that the user opened or named. */
export function findInFolders(below: string, text: string): Doubt | undefined {
	const folder = testFolder.exec(below)?.[1];
	if (folder !== undefined) {
		return { sign: 'test-data', evidence: folder };
	}
	// With variables, it is known which values a tool replaces.
	const isKnown = /[$%]\{|\{\{|\{%|<%/.test(text) || /\.(?:j2|jinja2?|tftpl|erb)$/.test(below);
	const templates = isKnown ? undefined : /(?:^|\/)(templates?)\//.exec(below)?.[1];
	return templates !== undefined && hasMarker(text) ? { sign: 'template-folder', evidence: templates } : undefined;
}

/** Whether a text has a word that a tool may replace. Comments and the names of a container's variables do not count. */
function hasMarker(text: string): boolean {
	const words = text.replace(/(?<!\S)#(?!\{|#\w+##).*|- name: .*/g, '').match(/<[^<>\n]*>|[^\s"',=[\]]+/g) ?? [];
	return words.some(word => !/^ETCD_\w+$|^KUBE\w+_(?:ARGS|OPTS)$|^\}+$/.test(word) && isPlaceholder(word));
}

/** The start of a script or a here-document, or a usual command at the margin. */
const command =
	/^(?:#!\/[\w/]+|(?:\$ )?(?:sudo )?(?:cat|tee)(?= [^:\n]{0,200}<<)|(?:\$ )?(?:sudo|kubectl|kubeadm|systemctl|etcdctl|helm|mkdir|vim?)(?= [^:\s]))/m;

/** Commands make a file invalid YAML, so a valid one is not searched. */
function findInCommands({ text }: SourceFile, documents: readonly ConfigDocument[]): Doubt | undefined {
	const [found] = documents.every(({ errors }) => errors.length === 0) ? [] : (command.exec(text) ?? []);
	return found === undefined ? undefined : { sign: 'notes', evidence: found };
}

/** The shell that fills in the variables of a here-document also makes one backslash of two. */
function findInLineEnds({ text }: SourceFile, [first]: readonly ConfigDocument[]): Doubt | undefined {
	const isForShell = first?.kind.endsWith('-unit') && / \\\\\r?$/m.test(text) && text.includes('${');
	return isForShell ? { sign: 'here-document', evidence: '\\\\' } : undefined;
}

/** A sign in one document that the whole file is input of Kustomize. */
const findMerging = memoize((document: ConfigDocument): Doubt | undefined => {
	// Kustomize matches a patch with its base by `metadata.name`. The programs' own kinds have no such field.
	const isOwnKind = /^kube(?:adm|let|proxy|scheduler)\//.test(document.kind) && !document.isPart;
	if (isOwnKind && fieldAt(rootOf(document), 'metadata')) {
		return { sign: 'metadata', evidence: 'metadata' };
	}
	// Patches for kind and Talos are known as such, and their rules expect directives.
	const directive = document.isPart || document.kind.startsWith('talos') ? undefined : findDirective(document.root);
	return directive === undefined ? undefined : { sign: 'patch-directive', evidence: directive };
});

function findDirective(node: ConfigNode): string | undefined {
	if (node.kind === 'scalar') {
		return undefined;
	}
	const own =
		node.kind === 'map' && node.entries.find(({ key }) => /^\$(?:patch|retainKeys|setElementOrder)/.test(key));
	const children = node.kind === 'map' ? node.entries.map(({ value }) => value) : node.items;
	return own ? own.key : children.map(findDirective).find(Boolean);
}

const findOwn = memoize((document: ConfigDocument): readonly Doubt[] => {
	const root = rootOf(document);
	const open = ['apiVersion', 'kind'].find(key => isOpaque(fieldAt(root, key)));
	if (open !== undefined) {
		return [{ sign: 'template', evidence: open }];
	}
	const components = /^(?:static-pod|workload|compose)$/.test(document.kind) ? readComponents(root) : [];
	const foreign = components.flatMap(component => {
		const image = findForeignImage(component);
		return image === undefined ? [] : [{ image, within: component.versionSite?.path.slice(0, -1) ?? [] }];
	});
	const isWhole = foreign.length === components.length;
	return foreign.map(({ image, within }) => ({ sign: 'foreign-image', evidence: image, ...(!isWhole && { within }) }));
});
