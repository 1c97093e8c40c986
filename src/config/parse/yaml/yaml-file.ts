import { memoize } from '../../../base/memoize.ts';
import { splitScript, splitWords } from '../../../base/shell/shell-words.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import type { YamlPath } from '../../../model/finding.ts';
import { headerSuffix, skippedKind } from '../../analysis/config-tree.ts';
import { hasPatchType, mayBePatch } from '../../analysis/patch-names.ts';
import { anchorsOf, type Anchors } from '../anchors.ts';
import type { EmbeddedText } from '../embedded/embedded-texts.ts';
import { parseTemplate } from '../embedded/parse-template.ts';
import { listPieces, type FilePiece } from './file-pieces.ts';
import type { SyntaxError } from './go-yaml-errors.ts';
import { emptyPieces, configDocumentOf, type PartStanding } from '../config-documents.ts';
import { shiftedDescription, type Description } from '../description.ts';
import { documentIdOf, folderOf, nothingRead, type ManifestDocument, type Reading } from '../document.ts';
import { describeComponents } from '../describe-components.ts';
import { describeFields } from '../kinds/kubeadm-fields.ts';
import { splitJoinedDocuments } from '../joined-documents.ts';
import { strictJsonError } from '../json-error.ts';
import { isOtherFormat, mayHaveRules } from '../kinds/by-text.ts';
import { LeanDocument } from './lean.ts';
import { positionIn } from '../location.ts';
import {
	kindPatchesOf,
	kindVersionOf,
	kubeadmFilesOf,
	kubeadmPartsOf,
	mayHaveVersion,
	relatedVersions,
} from '../parts.ts';
import { shiftBy, type Piece } from '../pieces.ts';
import { parseWithPlaceholders } from '../placeholders.ts';
import type { FileProblem, Range, SourceFile } from '../source.ts';
import { templatesAmong } from '../template.ts';
import { YamlValue, type YamlSource } from './yaml-value.ts';

/** Maximum depth of YAML in strings of YAML. */
const embeddingDepth = 3;

/** A document from the YAML library, with offsets in the parsed text. */
interface ParsedDocument {
	readonly text: string;
	readonly contents: unknown;
	readonly anchors: Anchors;
	readonly errors: readonly SyntaxError[];
	/** It is not valid YAML, and its text has signs of a kind with rules. */
	readonly isOursByText: boolean;
	readonly lacksSeparator: boolean;
	readonly hasBranches: boolean;
	/** Cached result for the document at its position. */
	understood?: Understood;
}

interface Understood {
	readonly id: string;
	readonly start: number;
	readonly descriptions: readonly Description[];
	readonly config: ConfigDocument;
}

/** A document, the text that contains it, and its syntax errors. */
interface Root {
	readonly value: YamlValue;
	readonly bundle: number;
	readonly errors: readonly SyntaxError[];
	readonly part?: PartStanding;
	/** The document that contains it has the syntax error. */
	readonly isInInvalid?: true;
	readonly lacksSeparator?: true;
	/** For a top-level document. */
	readonly parsed?: ParsedDocument;
	readonly start: number;
}

interface ParsedPiece extends FilePiece {
	/** In a lean file, a piece is parsed each time that it is needed. */
	readonly parsed: readonly ParsedDocument[] | 'template' | 'later';
}

interface ReadRoot extends Understood {
	readonly document: ManifestDocument;
}

/** Parsed parts of files, so that unchanged parts need not be parsed again. */
const piecesOfReading = new WeakMap<Reading['documents'], readonly ParsedPiece[]>();

/** Reads a file of YAML or JSON, or only the texts that are `embedded` in it. `former` is the result before an edit. */
export function readYaml(file: SourceFile, former?: Reading, embedded: readonly EmbeddedText[] = []): Reading {
	let bundles = embedded.length;
	const pieces = parsePieces(
		listPieces(file.text, embedded),
		file.isLean,
		former && piecesOfReading.get(former.documents),
	);
	const withVersions = pieces.filter(({ text }) => mayHaveVersion(text));
	const kubernetes = relatedVersions(withVersions.flatMap(piece => rootsOf(piece) ?? []).map(({ value }) => value));
	const readRoots = (roots: readonly Root[], first: number): ReadRoot[] =>
		roots
			.flatMap(root => unfoldWith(root, embeddingDepth, { nextBundle: () => ++bundles, kubernetes }))
			.map((root, index) => readRoot(documentIdOf(file.path, first + index), root, file));
	const readAgain = memoize((piece: ParsedPiece, first: number) => readRoots(rootsOf(piece) ?? [], first));
	const errorOffsets: number[] = [];
	const read: ReadRoot[] = [];
	let hasFields = false;
	const templates: Piece[] = [];
	for (const piece of pieces) {
		const [roots, first] = [rootsOf(piece)?.map(root => withJsonError(root, file)), read.length];
		if (!roots) {
			templates.push(piece);
			continue;
		}
		hasFields ||= roots.some(({ value }) => value.entries().length > 0);
		errorOffsets.push(...roots.flatMap(root => root.errors.slice(0, 1).map(error => error.start)));
		for (const each of readRoots(roots, first)) {
			read.push(file.isLean ? leanRoot(each, readAgain, piece, first, read.length - first) : each);
		}
	}
	const isBroken = errorOffsets.length > 0;
	const [template] = templates;
	const listed = templates.find(
		({ text }) => hasPatchType(file.path) || mayHaveRules(text.replace(/^[ \t#]*\{[{%].*/gm, '')),
	);
	// A patch that was not read must still stand for its unknown result.
	if (template && !hasFields && !isBroken && !mayBePatch(file.path)) {
		return { ...nothingRead, problems: listed ? [{ path: file.path, kind: 'template' }] : [] };
	}
	const isHost = embedded.length > 0;
	if (
		isBroken &&
		!isHost &&
		isOtherFormat(
			file,
			read.map(({ config }) => config.kind),
		)
	) {
		return nothingRead;
	}
	const comments = isHost ? [] : emptyPieces(file.text).map((range, index) => emptyDocument(file, range, index));
	const problems = [...listProblem(file, 'invalid', errorOffsets[0]), ...listProblem(file, 'template', listed?.start)];
	const all = [...read, ...comments, ...(template ? [skippedDocument(file, template)] : [])];
	const documents = all.map(each => each.document);
	piecesOfReading.set(documents, pieces);
	return {
		documents,
		descriptions: read.flatMap(each => each.descriptions),
		configs: all.map(each => each.config),
		problems,
	};
}

function listProblem(file: SourceFile, kind: FileProblem['kind'], offset: number | undefined): FileProblem[] {
	return offset === undefined ? [] : [{ path: file.path, kind, line: positionIn(file, offset).line }];
}

function withJsonError(root: Root, file: SourceFile): Root {
	const error = root.start === 0 && root.errors.length === 0 && strictJsonError(root.value, file);
	return error ? { ...root, errors: [error] } : root;
}

/** Reuses parsed parts with the same text, each one once and in order. */
function parsePieces(pieces: readonly FilePiece[], isLean = false, former: readonly ParsedPiece[] = []): ParsedPiece[] {
	const known = Map.groupBy(former.filter(({ parsed }) => Array.isArray(parsed)).reverse(), piece => piece.text);
	return pieces.map(piece => {
		const same = known.get(piece.text)?.pop();
		const kept = same?.form === piece.form && same.isPart === piece.isPart ? same.parsed : undefined;
		return { ...piece, parsed: isLean ? 'later' : (kept ?? parsePiece(piece) ?? 'template') };
	});
}

function parsePiece({ text, form, bundle, isPart }: FilePiece): ParsedDocument[] | undefined {
	const documents = form === 'skipped' ? undefined : parseDocuments(text, form === 'template');
	// The host can add what is missing, and remove what is too much.
	const isChanged = bundle > 0 && (isPart || /[$`\\\t]|\{\{/.test(text));
	return isChanged && documents?.some(({ errors }) => errors.length > 0) ? undefined : documents;
}

/** Undefined for a template that cannot be read. */
function rootsOf(piece: ParsedPiece): Root[] | undefined {
	const { start, parsed, bundle, isPart } = piece;
	const documents = parsed === 'later' ? parsePiece(piece) : parsed;
	return documents === 'template'
		? undefined
		: documents?.map(each => ({ ...rootOf(each, shiftBy(start), bundle, start), ...(isPart && { part: {} }) }));
}

/** Apart from `readYaml`, whose variables would keep the syntax tree in memory. */
function leanRoot(
	root: ReadRoot,
	readAgain: (piece: ParsedPiece, first: number) => readonly ReadRoot[],
	piece: ParsedPiece,
	first: number,
	index: number,
): ReadRoot {
	return { ...root, document: new LeanDocument(root.document, () => readAgain(piece, first)[index]?.document) };
}

function readRoot(id: string, root: Root, file: SourceFile): ReadRoot {
	const document = documentOf(id, root.value, root.errors, file.text);
	return { document, ...understand(document, root, file) };
}

function understand(document: ManifestDocument, root: Root, { path, text }: SourceFile): Understood {
	const { id } = document;
	const { value, bundle, errors, parsed, part, start } = root;
	const former = parsed?.understood;
	const context = {
		bundle: `${path}|${bundle}`,
		folder: folderOf(path),
		errors: errors.map(error => error.message),
		...(part && { part }),
		isOursByText: parsed?.isOursByText === true,
		isInInvalid: root.isInInvalid === true,
	};
	if (former?.id === id && former.config.errors.length === errors.length && former.config.bundle === context.bundle) {
		const by = start - former.start;
		return by === 0
			? former
			: { ...former, descriptions: former.descriptions.map(each => shiftedDescription(each, by)) };
	}
	const stray = errors[0]?.stray;
	const config = {
		...configDocumentOf(id, value, context),
		...(stray && { stray }),
		...(parsed && part && { isUnfinished: true as const }),
		...(root.lacksSeparator && { lacksSeparator: root.lacksSeparator }),
	};
	const isCluster = config.kind === 'kubeadm/ClusterConfiguration';
	const descriptions = [
		...describeComponents(config, document, text),
		...(isCluster ? [describeFields(id, value)] : []),
	];
	const fresh = { id, start, descriptions, config };
	if (parsed) {
		parsed.understood = fresh;
	}
	return fresh;
}

/** IDs of empty documents do not affect those of documents with content. */
function emptyDocument({ path, text }: SourceFile, { start, end }: Range, index: number) {
	const isComment = /^\s*#/.test(text.slice(start, end));
	const isHeader = isComment && text.slice(0, start).trim() === '';
	const id = isHeader ? path + headerSuffix : `${path}#${isComment ? 'comment' : 'empty'}-${index + 1}`;
	const document: ManifestDocument = { id, syntax: [], find: () => ({ start, end, isExact: true }) };
	const root = { kind: 'map' as const, entries: [] };
	return {
		document,
		config: { id, kind: 'empty', apiVersion: '', bundle: `${path}|0`, root, errors: [], folder: folderOf(path) },
	};
}

/** Stands for the templates among the documents of a file, so that no rule misses an object that they can contain. */
function skippedDocument(file: SourceFile, { start }: Piece): ReturnType<typeof emptyDocument> {
	const { document, config } = emptyDocument(file, { start, end: start }, 0);
	const id = `${file.path}#template`;
	return { document: { ...document, id }, config: { ...config, id, kind: skippedKind, bundle: id } };
}

/** Undefined if the text is not YAML until its placeholders are replaced. */
function parseDocuments(text: string, hasBranches = false): ParsedDocument[] | undefined {
	const documents = hasBranches ? parseTemplate(text) : parseWithPlaceholders(text);
	const isOurs = documents?.some(({ errors }) => errors.length > 0) === true && mayHaveRules(text);
	return documents?.flatMap(({ document, errors }) =>
		(errors.length > 0 ? [document.contents] : splitJoinedDocuments(document.contents)).map((contents, index) => ({
			text,
			contents,
			anchors: anchorsOf(document),
			errors,
			isOursByText: isOurs && errors.length > 0,
			lacksSeparator: index > 0,
			hasBranches,
		})),
	);
}

function rootOf(parsed: ParsedDocument, toFile: YamlSource['toFile'], bundle: number, start?: number): Root {
	const { text, contents, anchors, errors, hasBranches } = parsed;
	return {
		value: new YamlValue({ text, anchors, toFile, isEmbedded: start === undefined, hasBranches }, contents),
		bundle,
		errors: errors.map(error => ({ ...error, ...toFile(error) })),
		...(parsed.lacksSeparator && { lacksSeparator: true }),
		start: start ?? 0,
		...(start !== undefined && { parsed }),
	};
}

interface Unfolding {
	readonly nextBundle: () => number;
	/** Kubernetes version for a document, from others in the same file. */
	readonly kubernetes: (root: YamlValue) => string | undefined;
}

/** Returns a document and those that it contains: items of a List, YAML in a ConfigMap, and embedded kubeadm documents. */
function unfoldWith(root: Root, depth: number, how: Unfolding): Root[] {
	const kind = root.value.get('kind')?.text() ?? '';
	// talosctl saves lists without any kind.
	const isList = kind.endsWith('List') || (kind === '' && root.value.at('items', 0, 'metadata', 'uid') !== undefined);
	const inside =
		depth === 0
			? []
			: isList
				? (root.value.get('items')?.items() ?? []).map(value => ({ ...withoutParsed(root), value }))
				: [
						...pluginConfigurations(root, kind),
						...readValues(root.value, kind, how),
						...patches(root.value, how),
						...parts(root.value, how),
					];
	const isBroken = root.errors.length > 0;
	const unfolded = inside
		.map((item): Root => (isBroken ? { ...item, errors: root.errors, isInInvalid: true } : item))
		.flatMap(item => unfoldWith(item, depth - 1, how));
	return isList && inside.length > 0 && !isBroken ? unfolded : [root, ...unfolded];
}

/** The documents in an AdmissionConfiguration, and those for the API server in a machine configuration of Talos. */
function pluginConfigurations(root: Root, kind: string): Root[] {
	const server = root.value.at('cluster', 'apiServer');
	const plugins = kind === 'AdmissionConfiguration' ? root.value.get('plugins') : server?.get('admissionControl');
	const found = [server?.get('auditPolicy'), ...(plugins?.items() ?? []).map(plugin => plugin.get('configuration'))];
	return found.flatMap(value => (value?.get('apiVersion') ? [{ ...withoutParsed(root), value }] : []));
}

function readValues(root: YamlValue, kind: string, { nextBundle, kubernetes }: Unfolding): Root[] {
	const values = kind === 'ConfigMap' ? (root.get('data')?.entries() ?? []) : [];
	const texts = [...values.map(([, value]) => value), ...kubeadmFilesOf(root)];
	return texts.flatMap(value => {
		const text = value.text() ?? '';
		if (!startsAsYaml(text)) {
			return [];
		}
		// A static pod that Cluster API writes to its machines.
		if (kind !== 'ConfigMap' && /^kind: Pod$/m.test(text)) {
			const version = root.at('spec', 'version')?.text() ?? kubernetes(root);
			const part = version === undefined ? {} : { kubernetes: version };
			return embeddedRoots(text, value, nextBundle()).map(each => ({ ...each, part }));
		}
		return /(?:kubeadm|audit|config)\.k8s\.io\//.test(text) ? embeddedRoots(text, value, nextBundle()) : [];
	});
}

/** False for a script or a manual that only contains YAML, such as in a here-document. */
function startsAsYaml(text: string): boolean {
	const first = /^[ \t]*([^\s#].{0,200})/m.exec(text)?.[1] ?? '';
	return !text.startsWith('#!') && /^(?:[-%{]|\$\{|["']?(?:apiVersion|kind|[\w.-]+["']?[ \t]*:))/.test(first);
}

function patches(root: YamlValue, { nextBundle }: Unfolding): Root[] {
	const kubernetes = kindVersionOf(root);
	const part: PartStanding = { isKindPatch: true, ...(kubernetes !== undefined && { kubernetes }) };
	return kindPatchesOf(root).flatMap(({ value, ...own }) =>
		embeddedRoots(value.text() ?? '', value, nextBundle()).map(each => ({ ...each, part: { ...part, ...own } })),
	);
}

function parts(root: YamlValue, { nextBundle, kubernetes }: Unfolding): Root[] {
	const found = kubeadmPartsOf(root, kubernetes);
	const bundle = found.length > 0 ? nextBundle() : 0;
	return found.map(({ value, ...part }) => ({ value, bundle, errors: [], part, start: 0 }));
}

function embeddedRoots(text: string, value: YamlValue, bundle: number): Root[] {
	const documents = parseDocuments(text, templatesAmong([{ text }]).size > 0) ?? [];
	return documents.map(parsed => rootOf(parsed, value.innerToFile(), bundle));
}

/** The parsed result of a List does not apply to its items. */
function withoutParsed({ parsed: _whole, lacksSeparator: _first, ...root }: Root): Root {
	return root;
}

function documentOf(id: string, root: YamlValue, syntax: readonly Range[], text: string): ManifestDocument {
	return {
		id,
		root,
		syntax,
		find(path, part, occurrence) {
			const found = findWord(root, path) ?? find(root, path, part, occurrence);
			return { start: found.start, end: endOfLine(found, text), isExact: found.isExact };
		},
	};
}

/** Only the first line of a range is marked. */
function endOfLine({ start, end }: Range, text: string): number {
	const marked = text.slice(start, end);
	const length = marked.search(/[\r\n]/);
	return start + (length < 0 ? marked.length : length);
}

/** Finds a word by index in a command line that is one string. */
function findWord(root: YamlValue, path: YamlPath) {
	const script = typeof path.at(-1) === 'number' ? root.at(...path.slice(0, -1)) : undefined;
	// A string in a list is the script of `sh -c`.
	const split = typeof path.at(-2) === 'number' ? splitScript : splitWords;
	const word = script && split(script.text() ?? '')[Number(path.at(-1))];
	return script && word && { ...script.innerToFile()(word), isExact: true };
}

function find(root: YamlValue, path: YamlPath, part: 'key' | 'value', occurrence?: number) {
	const last = path.at(-1);
	const exact =
		typeof last === 'string' && occurrence !== undefined
			? root.at(...path.slice(0, -1))?.get(last, occurrence)
			: root.at(...path);
	const value = exact ?? root.deepest(...path);
	const range = part === 'key' || exact === undefined || value.text() === undefined ? value.keyRange() : value.range();
	return { start: range.start, end: range.end, isExact: exact !== undefined };
}
