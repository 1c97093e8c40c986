import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { statefulSetChecks } from '../../../src/app/checks-for.ts';
import { byInstallation, renderRemedy } from '../../../src/procedures/remedy.ts';
import { foreignIn, installations, type InstallationName } from '../../support/installations.ts';
import { allRemedies, type ListedRemedy } from '../../support/remedies.ts';
import { textsIn } from '../../support/source-texts.ts';

function findForeign({ id, remedy, on }: ListedRemedy): string[] {
	return on.flatMap(name =>
		foreignIn(renderRemedy(remedy, installations[name]), name).map(words => `${id} on ${name}: ${words}`),
	);
}

/** A check can also yield a remedy. That is a text in its file, unless it is made by `byInstallation` and the like. */
function findForeignInSource(path: string, code: string, on: readonly InstallationName[]): string[] {
	const hasAny = on.some(name => foreignIn(code, name).length > 0);
	return (hasAny ? textsIn(path, code).texts : [])
		.filter(({ isSentence, isVariant, text }) => isSentence && !isVariant && text.endsWith('.'))
		.flatMap(({ place, text }) => findForeign({ id: place, remedy: () => text, on }));
}

describe('Every remedy', () => {
	const everywhere = Object.keys(installations) as InstallationName[];

	it('is a whole text for every installation', () => {
		assert.ok(allRemedies.length > 500);
		for (const { id, remedy, on } of allRemedies) {
			for (const [name, at] of Object.entries(installations)) {
				const text = renderRemedy(remedy, at, ...'abcdefgh');
				assert.doesNotMatch(text, /\{\d\}|undefined| {2}/, `${id} on ${name}`);
				assert.ok(text !== '' || !on.some(each => each === name), `${id} on ${name}`);
			}
		}
	});

	it('names only tools and paths that the installation has', () => {
		assert.deepEqual(allRemedies.flatMap(findForeign), []);
	});

	it('does so also if a check yields it with a finding', () => {
		const scopes = new Map(allRemedies.map(({ id, on }) => [id, on]));
		const paths = globSync(['src/{etcd,kubernetes,storage,logs}/checks/**/*.ts', 'src/etcd/analysis/*.ts']);
		const found = paths.flatMap(path => {
			const code = readFileSync(path, 'utf8');
			return findForeignInSource(path, code, scopes.get(/\bid: '(\S+)'/.exec(code)?.[1] ?? '') ?? everywhere);
		});
		assert.deepEqual(found, []);
	});

	it('is reported if it is wrong for one installation', () => {
		const remedy = byInstallation({ usual: 'Renew them.', talos: 'Run `journalctl -u kubelet`.' });
		assert.deepEqual(findForeign({ id: 'a', remedy, on: everywhere }), [
			'a on talos: journalctl',
			'a on talos: journalctl -u kubelet',
		]);
		const code = "yield { remedy: t('Run `kubeadm certs renew all`.') };";
		assert.deepEqual(findForeignInSource('a.ts', code, ['kubeadm', 'k3s', 'unknown']), [
			'a.ts:1 on k3s: kubeadm',
			'a.ts:1 on unknown: kubeadm',
		]);
	});

	it('keeps its warnings in a StatefulSet', () => {
		const say = (id: string) =>
			renderRemedy(statefulSetChecks.find(each => each.id === id)?.remedy ?? '', installations.statefulSet);
		assert.match(say('etcd/data-differs'), /Do not disarm.*majority may be the side that lost data.*Keep all volumes/);
		assert.match(say('etcd/alarm-nospace'), /permanently deletes older values/);
	});
});
