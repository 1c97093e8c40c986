import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { runInThisContext } from 'node:vm';

const readJson = (path: string) => JSON.parse(readFileSync(path, 'utf8'));
const { commands, menus, keybindings } = readJson('package.json').contributes;
const [english, chinese] = [readJson('package.nls.json'), readJson('package.nls.zh-cn.json')];

/** The clauses of the palette are also JavaScript, once their words are replaced by values. */
function holds(when: string, context: Record<string, unknown>): boolean {
	const code = when.replace(/(?<![=!]= |[\w.])(?!false\b)[a-z][\w.]*|(?<=[=!]= )[a-z]+/gi, (word, at) =>
		/[=!]= $/.test(when.slice(0, at)) ? `'${word}'` : String(JSON.stringify(context[word])),
	);
	return Boolean(runInThisContext(code));
}

function search(word: string, context: Record<string, unknown>, titles = english): string[] {
	return commands
		.filter(({ command }) => holds(menus.commandPalette.find(item => item.command === command)?.when ?? '1', context))
		.filter(({ title }) => titles[title.slice(1, -1)].toLowerCase().includes(word.toLowerCase()))
		.map(({ command }) => command.replace('quorum.', ''));
}

const states = {
	'before the extension is active': {},
	'without a cluster': { 'quorum.connectionCount': 0, 'quorum.contextCount': 0, 'quorum.runState': 'none' },
	'with only a kubeconfig': { 'quorum.connectionCount': 0, 'quorum.contextCount': 1, 'quorum.runState': 'none' },
};

const tasks = [
	['defrag', '碎片整理', 'freeSpace'],
	['compact', '压缩', 'freeSpace'],
	['alarm', '告警', 'freeSpace'],
	['nospace', 'NOSPACE', 'freeSpace'],
	['quota', '配额', 'freeSpace'],
	['member', '成员', 'addEtcdMember'],
	['member', '成员', 'removeMember'],
	['member', '成员', 'replaceMember'],
	['learner', 'learner', 'promoteLearner'],
	['leader', 'leader', 'transferLeadership'],
	['certificate', '证书', 'renewCertificates'],
	['snapshot', '快照', 'saveSnapshot'],
	['restore', '恢复', 'restoreSnapshot'],
	['recover', '恢复', 'recoverCluster'],
	['backup', '备份', 'generateBackup'],
	['upgrade', '升级', 'checkUpgrade'],
	['lint', 'lint', 'lintWorkspace'],
	['export', '导出', 'exportReport'],
	['logs', '日志', 'showLogs'],
	['events', '事件', 'showEvents'],
	['keys', '键', 'browseKeys'],
	['diagnose', '诊断', 'diagnoseEtcd'],
] as const;

describe('The command palette', () => {
	for (const [name, context] of Object.entries(states)) {
		it(`finds each task by its word in both languages ${name}`, () => {
			const missing = tasks.filter(
				([word, translated, command]) =>
					!search(word, context).includes(command) || !search(translated, context, chinese).includes(command),
			);
			assert.deepEqual(missing, []);
		});

		it(`hides what needs a plan, a report or a row ${name}`, () => {
			const hidden = ['resumePlan', 'showReport', 'showFinding', 'answerPlan', 'fixFinding', 'copyEndpoint'];
			assert.deepEqual(
				search('', context).filter(command => hidden.includes(command)),
				[],
			);
		});
	}

	it('offers to resume a plan if one was interrupted', () => {
		assert.deepEqual(search('resume', { 'quorum.hasInterruptedPlan': true }), ['resumePlan']);
	});

	it('has one keybinding, without Ctrl+Alt, which types characters on many keyboards', () => {
		assert.deepEqual(keybindings, [{ command: 'quorum.diagnoseEtcd', key: 'ctrl+k q', mac: 'cmd+k q' }]);
	});
});
