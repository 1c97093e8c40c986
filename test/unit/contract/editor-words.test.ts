import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import ts from 'typescript';

/** Where the sentences of errors, dialogs and rows are. Steps in reports and runbooks are commands to copy. */
const folders = 'src/{app,backup,base,connect,etcd/client,host,keys,kubernetes/client,net,operations,vscode}/**/*.ts';
const ofReports = /\/(checks|causes|analysis)\/|^src\/host\/(rejoin-steps|renewal)\.ts$/;

const ownFlags = new Set(readFileSync('docs/cli.md', 'utf8').match(/(?<=^\| `(?:-\w, )?)--[a-z-]+/gm));
// etcd and K3s have these, too.
['--name', '--server', '--wal-dir'].forEach(flag => ownFlags.delete(flag));

/** Sentences that the editor never shows in a dialog, by file and first words. */
const exceptions: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
	'only the command line runs it': {
		'app/saved/serve-saved.ts': [''],
		'app/sources/stateful-set.ts': ['This etcd requires', '`--route exec`', 'With `--read-secrets`'],
		'backup/log-answer.ts': [''],
		'backup/node/manifests.ts': ['Applying this YAML'],
		'backup/node/serve-clusters.ts': [''],
		'operations/run/known-clusters.ts': [''],
		'operations/run/node-snapshots.ts': [''],
		'operations/run/snapshots/rehearse.ts': [''],
	},
	'the editor asks before it gets there': {
		'operations/run/execute-plan.ts': ['The connection is read-only'],
		'operations/recovery/method-plans.ts': ['Specify the snapshot'],
		'operations/recovery/rancher-plan.ts': ['Specify the snapshot'],
	},
	'the editor leaves it out': {
		'backup/node/undelete-hints.ts': [''],
		'operations/gate/gate.ts': [
			'Compare the data on',
			'These endpoints',
			'Save a snapshot of',
			'To keep the data',
			'Run a command',
		],
	},
	'it is a command for the user to run on a host, or to undo a step of a runbook': {
		'app/nodes/failed-hosts.ts': ['SSH to'],
		'app/nodes/host-diagnoses.ts': ['SSH to', 'Run `quorum diagnose'],
		'operations/maintenance/member-host-steps.ts': ['Stop this learner'],
		'operations/maintenance/members.ts': ['Run `quorum member', 'A voter cannot'],
		'operations/maintenance/prune-script.ts': ['The members have'],
	},
};

function isOfCommandLine(sentence: string): boolean {
	const outsideCode = sentence.replace(/`(?:etcdctl|kubectl) [^`]*`/g, '');
	const hasFlag = outsideCode.match(/(?<![\w-])--[a-z][a-z-]*/g)?.some(flag => ownFlags.has(flag)) ?? false;
	return hasFlag || /["`]quorum [a-z]|the hosts file|this hosts file/.test(sentence);
}

/** The sentences of `t` that are not the `commandLine` choice of `forFrontEnd`. */
function findEditorSentences(code: string): string[] {
	const found: string[] = [];
	const visit = (node: ts.Node) => {
		if (ts.isPropertyAssignment(node) && node.name.getText() === 'commandLine') {
			return;
		}
		if (ts.isCallExpression(node) && node.expression.getText() === 't') {
			found.push(...node.arguments.slice(0, 1).flatMap(first => (ts.isStringLiteralLike(first) ? first.text : [])));
		}
		ts.forEachChild(node, visit);
	};
	visit(ts.createSourceFile('file.ts', code, ts.ScriptTarget.Latest, true));
	return found;
}

describe('The sentences that the editor can show', () => {
	it('are searched for flags, commands and the hosts file of the command line', () => {
		const code = `t('Add --unlock.'); t('Run "quorum diagnose".'); t('Correct the hosts file.'); t('Set --wal-dir.');
			forFrontEnd({ commandLine: t('Use --cacert.'), editor: t('Use --cert.') });`;
		assert.deepEqual(findEditorSentences(code).filter(isOfCommandLine), [
			'Add --unlock.',
			'Run "quorum diagnose".',
			'Correct the hosts file.',
			'Use --cert.',
		]);
	});

	it('have none of them; use forFrontEnd, and give the error a next step', function () {
		this.timeout(30_000);
		const files = globSync(folders).map(path => path.replaceAll('\\', '/'));
		const wrong = files
			.filter(path => !ofReports.test(path))
			.flatMap(path => {
				const code = readFileSync(path, 'utf8');
				const allowed = Object.values(exceptions).flatMap(byFile => byFile[path.replace('src/', '')] ?? []);
				return (/--|quorum |hosts file/.test(code) ? findEditorSentences(code) : [])
					.filter(sentence => isOfCommandLine(sentence) && !allowed.some(start => sentence.startsWith(start)))
					.map(sentence => `${path}: ${sentence}`);
			});
		assert.deepEqual(wrong, []);
	});
});
