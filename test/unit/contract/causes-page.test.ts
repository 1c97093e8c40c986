import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { causesPage } from '../../../scripts/causes-page.ts';
import { allCauses } from '../../../src/app/checks-for.ts';
import type { Cause } from '../../../src/engine/cause.ts';
import { logCauses } from '../../../src/causes/of-logs.ts';

const down: Cause = {
	id: 'etcd/down',
	title: 'Member is down',
	needs: [],
	explains: ['etcd/member-unreachable'],
	find: () => [],
};
const definition = "export default cause({\n\tid: 'etcd/down',\n});\n";

describe('The page of causes', () => {
	it('has each public ID once', () => {
		const ids = [...allCauses, ...logCauses].flatMap(each => each.variants?.() ?? [each]).map(({ id }) => id);
		const headings = readFileSync('docs/causes.md', 'utf8').match(/(?<=^### ).*/gm) ?? [];
		assert.deepEqual(headings.toSorted(), [...new Set(ids)].sort());
	});

	it('has the title, the comment and the checks of a cause', () => {
		const page = causesPage(
			[down],
			[`/** Other. */\nconst a = 1;\n\n/**\n * It does not\n * respond.\n */\n${definition}`],
		);
		assert.equal(
			page.slice(page.indexOf('## etcd')),
			'## etcd\n\n### etcd/down\n\n**Member is down.** It does not respond.\n\n' +
				'_Explains:_ [etcd/member-unreachable](checks.md#etcdmember-unreachable)\n',
		);
	});

	it('lists each variant under its own kind', () => {
		const variants = () => [{ id: 'host/stopped', title: 'Service is stopped' }];
		const page = causesPage([{ ...down, variants }], [`/** Stopped. */\n${definition}`]);
		assert.match(page, /## Nodes\n\n### host\/stopped\n\n\*\*Service is stopped\.\*\* Stopped\./);
	});

	it('refuses a cause without a comment of its own', () => {
		const row = (id: string) => `\tcauseOf({ id: '${id}' }),\n`;
		for (const source of [
			`/** Other. */\nconst a = 1;\n${definition}`,
			`/** First. */\n${row('etcd/a')}${row('etcd/down')}`,
		]) {
			assert.throws(() => causesPage([down], [source]), /etcd\/down has no comment/);
		}
	});
});
