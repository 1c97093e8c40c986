import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import type { Anchor } from '../../../../src/model/finding.ts';
import { locate, manifestSetOf, parseFile } from '../../../../src/config/parse/index.ts';
import { marksOf, type Mark } from './marks.ts';

const folder = new URL('../../../fixtures/manifests/', import.meta.url);

/** Checks both directions: every mark is located, and everything that is parsed has a mark. */
describe('manifest fixtures', () => {
	for (const name of readdirSync(folder)) {
		const text = readFileSync(new URL(name, folder), 'utf8');
		const file = parseFile({ path: name, text });

		it(`${name} is parsed as marked`, () => {
			assert.deepEqual(file.problems, []);
			// kubeadm's own fields are compared with the cluster and have separate tests.
			const ofComponents = file.descriptions.filter(({ component }) => component !== 'kubeadm');
			const understood = ofComponents.flatMap(({ component, settings, image, home }): Mark[] => [
				// A mark cannot be empty.
				...(home.start < home.end ? [{ component, what: 'home', ...home }] : []),
				...(image ? [{ component, what: 'image', ...image }] : []),
				...[...new Map(settings.map(setting => [setting.flag, setting.range]))].map(([what, range]) => ({
					component,
					what,
					...range,
				})),
			]);
			assert.deepEqual(readable(understood, text), readable(marksOf(text), text));
		});

		it(`${name} has the marked locations`, () => {
			const set = manifestSetOf([file]);
			for (const mark of marksOf(text)) {
				const place = locate(anchorOf(mark), set);
				const expected = { path: name, start: mark.start, end: mark.end, isExact: mark.what !== 'home' };
				assert.deepEqual(place, expected, `${mark.component} ${mark.what}`);
			}
		});
	}
});

function anchorOf({ component, what }: Mark): Anchor {
	return what === 'image'
		? { kind: 'image', component }
		: { kind: 'flag', component, flags: what === 'home' ? ['never-set'] : ['never-set', what] };
}

function readable(marks: readonly Mark[], text: string): string[] {
	return marks
		.map(({ component, what, start, end }) => `${component} ${what} ${start}: ${text.slice(start, end)}`)
		.sort();
}
