import assert from 'node:assert/strict';
import { stepList } from '../../../src/report/page/advice-part.ts';
import { actionsOf } from '../../../src/vscode/findings/finding-actions.ts';
import { canCheckNodes } from '../../../src/vscode/nodes/unresponsive.ts';
import { runOf } from './run-of.ts';

const start = { kind: 'run-service', host: 'cp-1', components: ['kubelet'], action: 'start' };
const rollBack = { kind: 'roll-back', object: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }, revision: 1 };
const stepOf = change => ({ kind: 'run', text: 'Change it.', host: 'cp-1', commands: ['true'], changes: [change] });
const manual = { kind: 'manual', text: 'Look.' };

const placed = place => ({ apiServerHealth: { place } });
const withoutSsh = [
	placed({ tool: 'kind', name: 'dev' }),
	placed({ provider: 'Amazon EKS' }),
	{ etcdAccess: { distribution: 'managed' } },
];

function findMain(steps, { kind = 'kubernetes', key = 'prod', facts = {} } = {}) {
	const run = runOf({ key });
	const cause = { cause: 'host/service-stopped', steps, findings: [] };
	const own = { ...run, source: { ...run.source, kind }, collected: { facts, gaps: {} } };
	return actionsOf(own, cause).find(({ isMain }) => isMain);
}

describe('The main button of a cause with changes', () => {
	it('is Fix…, or Roll Back… for a rollout', () => {
		assert.equal(findMain([stepOf(start), manual]).title, 'Fix…');
		assert.equal(findMain([stepOf(start)], { kind: 'nodes' }).title, 'Fix…');
		assert.equal(findMain([stepOf(rollBack)]).title, 'Roll Back…');
	});

	it('is missing if a person must act first', () => {
		assert.equal(findMain([manual, stepOf(start)]), undefined);
	});

	it('is missing for a file or a backup', () => {
		for (const source of [{ kind: 'recording' }, { kind: 'import' }, { kind: 'bundle' }, { key: 'backup:/a.db' }]) {
			assert.deepEqual(
				[findMain([stepOf(start)], source), findMain([stepOf(rollBack)], source)],
				[undefined, undefined],
			);
		}
	});

	it('changes only objects in a local or a managed cluster, whose nodes are not checked either', () => {
		for (const facts of withoutSsh) {
			assert.equal(findMain([stepOf(start)], { facts }), undefined);
			assert.equal(findMain([stepOf(rollBack)], { facts }).title, 'Roll Back…');
		}
		// Doubles of the lists of a window.
		const canCheck = facts =>
			canCheckNodes({ clusters: { stateOf: () => ({ facts }) }, kubernetes: { known: () => undefined } }, 'prod');
		assert.deepEqual([{}, ...withoutSsh].map(canCheck), [true, false, false, false]);
	});

	it('folds the commands of its own steps only', () => {
		const steps = [stepOf(start), { kind: 'run', text: 'Check it.', host: 'cp-2', commands: ['date'] }];
		const { html } = stepList(steps, {}, [{ ...findMain(steps), label: '', href: '' }]);
		assert.deepEqual(html.match(/(Command line|Run) on cp-\d/g), ['Command line on cp-1', 'Run on cp-2']);
	});
});
