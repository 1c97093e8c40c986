import assert from 'node:assert/strict';
import gates from '../../../../src/config/schema/data/kubernetes-gates.json' with { type: 'json' };
import flags from '../../../../src/config/schema/data/kubernetes-flags.json' with { type: 'json' };
import rules from '../../../../src/config/schema/data/kubernetes-flag-rules.json' with { type: 'json' };
import values from '../../../../src/config/schema/data/kubernetes-values.json' with { type: 'json' };
import { newestMinor } from '../../../../src/config/schema/flags/kubernetes-flags.ts';
import { findFlagOrField } from '../../../../src/config/schema/rule-fields.ts';

type Entry = Readonly<Record<string, unknown>>;

const isMinor = (value: unknown) => value === undefined || (Number.isInteger(value) && Number(value) <= newestMinor);

/** Fails for a key that the code does not use, and for a version outside the tables. */
function check(where: string, entry: Entry, keys: readonly string[]): void {
	assert.deepEqual(
		Object.keys(entry).filter(key => !keys.includes(key)),
		[],
		where,
	);
	for (const key of ['first', 'last', 'since', 'deprecated', 'removed']) {
		assert.ok(isMinor(entry[key]), `${where}: ${key}`);
	}
}

describe('Kubernetes tables', () => {
	it('have flags with known properties', () => {
		const keys = [
			'type',
			'default',
			'values',
			'valuesBy',
			'defaultBy',
			'typeBy',
			'path',
			'short',
			'field',
			'min',
			'max',
			'minSince',
		];
		for (const [component, own] of Object.entries(flags)) {
			for (const [flag, entry] of Object.entries(own as Readonly<Record<string, Entry>>)) {
				check(`${component} --${flag}`, entry, [...keys, 'first', 'last', 'deprecated', 'deprecatedUntil']);
			}
		}
	});

	it('have feature gates with sorted stages', () => {
		for (const [gate, entry] of Object.entries(gates as unknown as Readonly<Record<string, Entry>>)) {
			check(gate, entry, ['stages', 'removed', 'components']);
			const minors = ((entry['stages'] ?? []) as readonly (readonly [number, string])[]).map(([since]) => since);
			assert.deepEqual(
				minors,
				minors.toSorted((a, b) => a - b),
				gate,
			);
			assert.ok(minors.length > 0 || entry['removed'] !== undefined, gate);
		}
	});

	it('have values and rules only for existing flags', () => {
		for (const [list, own] of Object.entries(values as Readonly<Record<string, Readonly<Record<string, Entry>>>>)) {
			Object.entries(own).forEach(([value, entry]) =>
				check(`${list} ${value}`, entry, ['first', 'last', 'aliasOf', 'off', 'insecure']),
			);
		}
		for (const [component, own] of Object.entries(rules as Readonly<Record<string, readonly Entry[]>>)) {
			for (const rule of own) {
				const names = rule['flags'] as readonly string[];
				check(names.join(), rule, ['kind', 'flags', 'since', 'last', 'any', 'read', 'when', 'unless']);
				assert.ok(findFlagOrField(component, names[0]?.split(/[=:]/)[0] ?? ''), `${component} ${names.join()}`);
			}
		}
	});
});
