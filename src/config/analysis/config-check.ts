import { memoize } from '../../base/memoize.ts';
import { check, type Check } from '../../engine/check.ts';
import type { CheckId } from '../../model/check-ids.ts';
import { finalAmong } from './belonging-together.ts';
import { fieldAt, includeBranches, rootOf, type Site } from './config-tree.ts';
import { isIncomplete } from '../../model/doubt.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import type { Outcome, Severity } from '../../model/finding.ts';
import { t } from '../../base/localize.ts';
import { compareVersions, minorOf } from '../../base/version.ts';
import { hasOpenVersion, kubernetesIn } from './kubernetes-in.ts';
import { withFixAsRemedy } from './suggestion.ts';

/** Other documents that a rule can read. */
export interface Surroundings {
	readonly targets: Targets;
	/** Documents that a program reads together with this one, which is included. */
	readonly bundle: readonly ConfigDocument[];
	/** The documents of the workspace. For a final document, those with doubts have the kind `skippedKind`. */
	readonly documents: readonly ConfigDocument[];
}

export interface ConfigRule {
	readonly id: CheckId;
	readonly title: string;
	readonly remedy: string;
	readonly severity: Severity;
	/** Kinds of documents that the rule applies to; a slash at the end matches all kinds of a group. */
	readonly kinds: readonly string[];
	/** Skip documents that another tool completes, where required fields can be missing. */
	readonly wholes?: true;
	/** It judges each setting alone, so it also gets those that a template can leave out. */
	readonly readsBranches?: true;
	readonly comparesFiles?: true;
	/** `remedy` only describes valid values, so a problem with a corrected value gets that value as its remedy. */
	readonly fixIsRemedy?: true;
	each(root: Site, around: Surroundings): Iterable<Outcome>;
}

/** Creates a check that judges documents one by one, like most rules for files. */
export function configCheck({ kinds, wholes, readsBranches, fixIsRemedy, each: rule, ...about }: ConfigRule): Check {
	const each: Ask = readsBranches ? (root, around) => rule(rootOf(includeBranches(root.document)), around) : rule;
	return check({
		...about,
		needs: ['documents', 'targets'],
		*run({ documents, targets }) {
			const meant = inputsOf(documents)(targets)
				.ofKinds(kinds)
				.filter(({ root }) => !wholes || isWhole(root.document));
			if (meant.length === 0) {
				yield { notApplicable: t('No files of this kind found.') };
			}
			for (const input of meant) {
				if (input.root.document.errors.length > 0) {
					const isToml = input.root.document.kind.startsWith('containerd');
					yield {
						unknown: isToml ? t('A file is not valid TOML.') : t('A document is not valid YAML.'),
						missing: ['documents'],
					};
					continue;
				}
				for (const outcome of judge(each, input, readsBranches === true)) {
					yield fixIsRemedy && 'message' in outcome ? withFixAsRemedy(outcome) : outcome;
				}
			}
		},
	});
}

/** False for a part of another document, and for a patch or its base. */
export function isWhole({ isPart, doubts }: ConfigDocument): boolean {
	return !isPart && !doubts?.some(isIncomplete);
}

type Documents = readonly ConfigDocument[];
type Ask = ConfigRule['each'];

interface Result {
	readonly targets: Targets;
	/** What the rule read outside the document. */
	readonly bundle: Documents | undefined;
	readonly documents: Documents | undefined;
	readonly outcomes: readonly Outcome[];
}

/** A document with its surroundings, and the cached results of rules. */
interface Input extends Surroundings {
	readonly root: Site;
	readonly results: Map<Ask, Result>;
	/** Most rules find nothing and read nothing else: they share this object. */
	readonly nothing: Result;
}

const resultsOf = memoize((_document: ConfigDocument) => new Map<Ask, Result>());

/** Prepared once for all rules, which get the same arrays, so that derived data can be cached. */
const inputsOf = memoize((documents: Documents) =>
	memoize((chosen: Targets) => {
		const bundles = Map.groupBy(documents, ({ bundle }) => bundle);
		const targetsIn = memoize((near: Documents) => withVersionOf(near, chosen));
		const inputs = documents.map((document): Input => {
			const targets = targetsIn(besides(document, documents));
			const nothing = { targets, bundle: undefined, documents: undefined, outcomes: [] };
			const bundle = bundles.get(document.bundle) ?? [];
			const others = document.doubts ? documents : finalAmong(documents);
			return { root: rootOf(document), targets, bundle, documents: others, results: resultsOf(document), nothing };
		});
		const kinds = documents.map(({ kind }) => kind);
		const present = [...new Set(kinds)];
		const ofKinds = memoize((wanted: readonly string[]) => {
			const meant = new Set(present.filter(kind => wanted.some(each => isOfKind(kind, each))));
			return meant.size === 0 ? [] : inputs.filter((_input, index) => meant.has(kinds[index] ?? ''));
		});
		return { ofKinds };
	}),
);

/** Records what a rule reads outside its document. */
class Watched implements Surroundings {
	readonly targets: Targets;
	seenBundle: Documents | undefined;
	seenDocuments: Documents | undefined;
	readonly #around: Surroundings;

	constructor(around: Surroundings) {
		this.targets = around.targets;
		this.#around = around;
	}

	get bundle(): Documents {
		return (this.seenBundle = this.#around.bundle);
	}

	get documents(): Documents {
		return (this.seenDocuments = this.#around.documents);
	}
}

/** Caches the results of a rule. Rules are pure, so a result is valid until something that the rule read changes. */
function judge(each: Ask, input: Input, readsBranches: boolean): readonly Outcome[] {
	const former = input.results.get(each);
	if (former && isValid(former, input)) {
		return former.outcomes;
	}
	const watched = new Watched(input);
	const found = [...each(input.root, watched)];
	const { targets, seenBundle: bundle, seenDocuments: documents } = watched;
	const isUnsure = () =>
		(bundle && hasErrors(bundle)) || (documents && hasInvalid(besides(input.root.document, documents)));
	const outcomes: Outcome[] =
		found.length > 0 && isUnsure()
			? [{ unknown: t('A document is not valid YAML.'), missing: ['documents'] }]
			: found.filter(outcome => readsBranches || !isAboutOpenMap(outcome, input.root));
	input.results.set(
		each,
		outcomes.length > 0 || bundle || documents ? { targets, bundle, documents, outcomes } : input.nothing,
	);
	return outcomes;
}

/** A comparison with a document that has a syntax error would only give follow-up errors. */
const hasErrors = memoize((bundle: Documents) => bundle.some(({ errors }) => errors.length > 0));
/** In a folder, the files of other programs do not count. */
const hasInvalid = memoize((documents: Documents) =>
	documents.some(({ kind, errors }) => errors.length > 0 && !/^(?:other\/|containerd$)/.test(kind)),
);

/** Whether a problem is about a map as a whole or a field that it lacks, while a placeholder can add fields. */
function isAboutOpenMap(outcome: Outcome, root: Site): boolean {
	const anchor = 'anchor' in outcome ? outcome.anchor : undefined;
	if (anchor?.kind !== 'field' || anchor.document !== root.document.id) {
		return false;
	}
	const { node } = anchor.path.reduce<Site>((site, step) => fieldAt(site, step) ?? site, root);
	return node.kind === 'map' && node.isOpen === true;
}

function isValid({ targets, bundle, documents }: Result, now: Surroundings): boolean {
	return (
		targets.kubernetes === now.targets.kubernetes &&
		targets.etcd === now.targets.etcd &&
		(!bundle || isSameList(bundle, now.bundle)) &&
		(!documents || isSameList(documents, now.documents))
	);
}

/** The last result: after an edit, every rule compares the same two lists. */
let compared: { readonly a: Documents; readonly b: Documents; readonly isSame: boolean } | undefined;

function isSameList(a: Documents, b: Documents): boolean {
	if (compared?.a !== a || compared.b !== b) {
		const isSame = a === b || (a.length === b.length && a.every((document, index) => document === b[index]));
		compared = { a, b, isSame };
	}
	return compared.isSame;
}

function isOfKind(kind: string, wanted: string): boolean {
	return wanted.endsWith('/') ? kind.startsWith(wanted) : kind === wanted;
}

const byFolder = memoize((documents: Documents) => Map.groupBy(documents, each => each.folder));

/** The documents in the same folder. */
export function besides({ folder }: ConfigDocument, documents: Documents): Documents {
	return byFolder(documents).get(folder) ?? [];
}

/** The versions for a document among others. Without a document, `targets`. */
export function targetsOf(document: ConfigDocument | undefined, documents: Documents, targets: Targets): Targets {
	return document ? withVersionOf(besides(document, documents), targets) : targets;
}

/** The oldest version in a folder, if all have the same minor version. Beside an open version, the others are examples. */
const versionIn = memoize((near: Documents): string | undefined => {
	const versions = near.some(hasOpenVersion) ? [] : near.flatMap(each => kubernetesIn(each) ?? []);
	const [oldest] = versions.sort(compareVersions);
	return oldest && new Set(versions.map(minorOf)).size === 1 ? `${minorOf(oldest)}.${oldest.patch}` : undefined;
});

/** Files that do not specify a Kubernetes version have that of the other files in their folder. */
function withVersionOf(near: Documents, targets: Targets): Targets {
	const kubernetes = versionIn(near);
	return targets.kubernetes !== undefined || kubernetes === undefined ? targets : { ...targets, kubernetes };
}
