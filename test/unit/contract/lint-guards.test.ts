import assert from 'node:assert/strict';
import { ESLint } from 'eslint';

const check = 'src/etcd/checks/some.ts';
const app = 'src/app/some.ts';
const editor = 'src/vscode/some.ts';
const namedImport = '@typescript-eslint/no-restricted-imports';

const examples = [
	[check, 'Date.now();', 'quorum/clock'],
	[check, 'new Date();', 'quorum/clock'],
	['src/logs/checks/some.ts', 'performance.now();', 'quorum/clock'],
	[app, 'Date.now();', undefined],
	['src/operations/some.ts', `use(() => ${'isSet && '.repeat(20)}isSet);`, 'complexity'],
	[check, 'process.cwd();', 'no-restricted-globals'],
	[check, "import '../../vscode/app.ts';", 'quorum/layers'],
	[check, "export * from '../../app/connect.ts';", 'quorum/layers'],
	[check, "await import('../../vscode/app.ts');", 'quorum/layers'],
	[check, 'await import(`../../vscode/app.ts`);', 'quorum/layers'],
	[check, "export type Uri = import('vscode').Uri;", 'quorum/layers'],
	[check, "await import('ws');", 'quorum/layers'],
	[check, "await import('../../base/bytes.ts');", undefined],
	[app, "import 'node:child_process';", 'quorum/layers'],
	[editor, "await import('../cli/main.ts');", 'quorum/layers'],
	['src/kubernetes/client/some.ts', "import '../../storage/format/database.ts';", 'quorum/layers'],
	['src/operations/run/some.ts', "import '@kubernetes/client-node/dist/object.js';", 'quorum/layers'],
	['src/etcd/client/some.ts', "import '@grpc/grpc-js/build/src/transport.js';", 'quorum/layers'],
	[app, "export { readFile } from 'node:fs/promises';", namedImport],
	[app, "export { writeFileSync } from 'node:fs';", namedImport],
	[app, "await import('node:fs');", 'quorum/file-modules'],
	[app, "await import('node:readline/promises');", 'quorum/file-modules'],
	['src/config/parse/some.ts', "export { parse } from 'yaml';", namedImport],
	[editor, 'workspace.fs.writeFile();', 'quorum/workspace-files'],
	[editor, 'window.showQuickPick([], { title });', 'quorum/prompts'],
	[editor, 'window.showInputBox({ ignoreFocusOut: true });', undefined],
	[app, "process.stdout.write('');", 'quorum/terminal'],
	[app, 'read(process.stdin);', 'quorum/terminal'],
	[check, "use(flags['pre-vote'] === 'true');", 'quorum/flags'],
	[check, "use((flagsOf(pod)[name] ?? 'false') !== 'false');", 'quorum/flags'],
	[check, "Number(spec.flags['snapshot-count'] ?? 0);", 'quorum/flags'],
	[check, "parseFloat(settingOf(etcd, name)?.text ?? '');", 'quorum/flags'],
	[check, '/^(?:1|t|true)$/i.test(value);', 'quorum/flags'],
	[check, "use(labels['default'] === 'true');", undefined],
	[check, 'Date.parse(certificate.notAfter);', 'quorum/certificates'],
	[check, 'new Date(notBefore);', 'quorum/certificates'],
	[check, "use(message === t('No leader.'));", 'quorum/sentences'],
	[check, "use(message.startsWith(t('No leader.')));", 'quorum/sentences'],
	[app, "byMessage.get(t('{0} is down.', name));", 'quorum/sentences'],
	[app, "t('No leader.').includes(word);", 'quorum/sentences'],
	[app, "switch (reason) { case t('No leader.'): }", 'quorum/sentences'],
	[check, "use(count === 1 ? t('One member.') : t('No member.'));", undefined],
	[app, 'console.log();', 'no-console'],
	['test/unit/some.test.ts', 'try { run(); } catch {}', 'no-empty'],
	['scripts/some.mjs', 'try { run(); } catch {}', 'no-empty'],
] as const;

describe('Lint @ci', () => {
	const eslint = new ESLint();
	for (const [filePath, code, rule] of examples) {
		it(`${rule ? 'refuses' : 'allows'} in ${filePath}: ${code}`, async () => {
			const [result] = await eslint.lintText(code, { filePath });
			assert.deepEqual(
				result?.messages.map(({ ruleId }) => ruleId),
				rule ? [rule] : [],
			);
		});
	}
});
