import { toCase, type TriedRule } from './rules.ts';

type Entry = Record<string, unknown> & { first?: number; last?: number };
type Table = Record<string, Entry>;

export interface Tables {
	readonly flags: Record<string, Table>;
	readonly gates: Record<string, { stages?: unknown[][]; removed?: number }>;
	readonly values: Record<string, Table>;
	readonly 'flag-rules': Record<string, { kind: string; flags: readonly string[]; since?: number; last?: number }[]>;
}

interface Flag {
	readonly Name: string;
	readonly Type: string;
	readonly Default: string;
	readonly Deprecated: string;
	readonly Usage: string;
	readonly Field: string;
}

interface Gate {
	readonly Name: string;
	readonly Stages: readonly { Version: string; Stage: string; Default: boolean; Lock: boolean }[];
}

export interface Release {
	/** Collected facts: flags by component, feature gates by `gates:COMPONENT`, and lists of values in `facts`. */
	readonly facts: Record<string, unknown>;
	/** Output of the components for the command lines of the rules. */
	readonly answers: Record<string, string>;
	readonly rules: readonly TriedRule[];
	/** The names of the controllers of kube-controller-manager, without their aliases. */
	readonly controllers: readonly string[];
}

const types: Readonly<Record<string, string>> = {
	int32: 'int',
	int64: 'int',
	uint: 'int',
	uint64: 'int',
	Level: 'int',
	float32: 'float',
	float64: 'float',
	stringSlice: 'list',
	cidrs: 'list',
	stringArray: 'repeated',
	mapStringString: 'map',
	mapStringBool: 'boolMap',
	colonSeparatedMultimapStringString: 'multimap',
	version: 'bool',
	'port-range': 'portRange',
};

/** Adds a release to the tables and returns one line per change. Keeps manual additions to existing entries. */
export function mergeRelease(tables: Tables, minor: number, release: Release): string[] {
	const notes: string[] = [];
	for (const [component, table] of Object.entries(tables.flags)) {
		const found = new Map((release.facts[component] as readonly Flag[]).map(flag => [flag.Name, flag]));
		notes.push(...mergeNames(`${component} --`, table, found.keys(), minor));
		for (const [name, flag] of found) {
			Object.assign(table[name] ?? {}, table[name]?.first === minor ? newFlag(flag) : {});
			if ((flag.Deprecated !== '' || /^\s*DEPRECATED/.test(flag.Usage)) && table[name]?.['deprecated'] === undefined) {
				Object.assign(table[name] ?? {}, { deprecated: minor });
				notes.push(`deprecated: ${component} --${name}`);
			}
		}
	}
	const facts = release.facts['facts'] as Record<string, readonly string[]>;
	for (const [list, key] of [['admission-plugins', 'plugins'] as const, ['tls-cipher-suites', 'tlsCiphers'] as const]) {
		notes.push(...mergeNames(`${list}: `, tables.values[list] ?? {}, facts[key] ?? [], minor));
	}
	const controllers = tables.values['controllers'] ?? {};
	const aliases = Object.keys(controllers).filter(name =>
		release.controllers.includes(String(controllers[name]?.['aliasOf'])),
	);
	notes.push(...mergeNames('controller ', controllers, [...release.controllers, ...aliases], minor));
	notes.push(...mergeGates(tables.gates, release.facts, minor), ...mergeRules(tables['flag-rules'], release, minor));
	return notes;
}

/** Marks entries that the release removed, and adds new ones. */
function mergeNames(label: string, table: Table, names: Iterable<string>, minor: number): string[] {
	const present = new Set(names);
	const gone = Object.entries(table).filter(([name, { last }]) => last === undefined && !present.has(name));
	gone.forEach(([, entry]) => (entry.last = minor - 1));
	const fresh = [...present].filter(name => !Object.hasOwn(table, name));
	fresh.forEach(name => (table[name] = { first: minor }));
	return [...gone.map(([name]) => `removed: ${label}${name}`), ...fresh.map(name => `new: ${label}${name}`)];
}

function newFlag({ Type, Default, Field }: Flag): Record<string, unknown> {
	const type = types[Type] ?? Type;
	const usual = Default.replace(/^\[(.*)\]$/, '$1');
	return {
		...(type !== 'string' && { type }),
		...(usual !== '' && usual !== '<nil>' && !(type === 'bool' && usual === 'false') && { default: usual }),
		...(Field !== '' && { field: Field }),
	};
}

function mergeGates(table: Tables['gates'], facts: Release['facts'], minor: number): string[] {
	const gates = Object.entries(facts).flatMap(([key, value]) => (key.startsWith('gates:') ? (value as Gate[]) : []));
	const found = new Map(gates.map(gate => [gate.Name, gate]));
	const notes: string[] = [];
	for (const [name, gate] of Object.entries(table)) {
		if (gate.removed === undefined && !found.has(name)) {
			gate.removed = minor;
			notes.push(`removed: feature gate ${name}`);
		}
	}
	for (const [name, { Stages }] of found) {
		const now = Stages.filter(({ Version }) => Version === '' || Number(Version.split('.')[1]) <= minor).at(-1);
		const gate = (table[name] ??= {});
		const [, ...before] = gate.stages?.at(-1) ?? [];
		const stage = now && [(now.Stage || 'GA').toLowerCase(), Number(now.Default), ...(now.Lock ? [1] : [])];
		if (stage && before.join() !== stage.join()) {
			gate.stages = [...(gate.stages ?? []), [minor, ...stage]];
			notes.push(`feature gate ${name}: ${stage[0]}`);
		}
	}
	return notes;
}

function mergeRules(table: Tables['flag-rules'], { rules, answers }: Release, minor: number): string[] {
	return rules.flatMap(rule => {
		const answer = answers[toCase(rule)] ?? '?';
		const isRefused = answer.includes(rule.refusal) && !answer.includes('unknown flag:');
		const known = table[rule.component]?.find(
			({ kind, flags }) => kind === rule.kind && flags.join() === rule.flags.join(),
		);
		const label = `${rule.component} ${rule.kind} ${rule.flags.join(' ')}`;
		if (!known || known.last !== undefined || isRefused) {
			return [];
		}
		// Another refusal can hide that of the rule.
		if (answer !== '' && !answer.includes('unknown flag:')) {
			return [`not decided: ${label}: ${answer.slice(0, 200)}`];
		}
		known.last = minor - 1;
		return [`no longer refused: ${label}`];
	});
}
