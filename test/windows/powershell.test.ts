import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { ensurePowerShell } from '../../scripts/setup/powershell.mjs';
import { forLocalShell, localCommand } from '../../src/base/shell/local-command.ts';
import { setLocalShell } from '../../src/base/shell/local-shell.ts';
import { commandOf } from '../../src/engine/commands.ts';
import { makeTempDir } from '../support/temp-dir.ts';

describe('Printed commands in real PowerShell @release', function () {
	this.timeout(300_000);
	const words = [
		String.raw`C:\Users\O'Neil Smith\ca.crt`,
		'--endpoints=https://a:2379,https://[::1]:2379',
		...[
			'--',
			'-f=a.b',
			'@all',
			'1e3',
			'0x10',
			'007',
			'$HOME',
			'`n',
			'$(exit 1)',
			'a;b|c&d',
			'#',
			'*',
			'x’; exit; ‘',
			'数据',
		],
	];
	let powerShell: string;
	let folder: string;

	before(async () => {
		powerShell = await ensurePowerShell();
		folder = makeTempDir('powershell');
		// Doubles, which print their arguments and a variable.
		for (const name of ['kubectl', 'etcdctl']) {
			writeFileSync(join(folder, name), `#!/bin/sh\nprintf '%s\\n' "$@" "user=$ETCDCTL_USER"\n`, { mode: 0o755 });
		}
		setLocalShell('win32', {});
	});
	after(() => setLocalShell(process.platform, process.env));

	function run(lines: readonly string[], variables: NodeJS.ProcessEnv = {}) {
		const script = join(folder, 'typed.ps1');
		writeFileSync(script, lines.join('\n'));
		const PATH = `${folder}${delimiter}${process.env['PATH']}`;
		const env = { PATH, HOME: folder, POWERSHELL_TELEMETRY_OPTOUT: '1', POWERSHELL_UPDATECHECK: 'Off', ...variables };
		const { stdout, stderr } = spawnSync(powerShell, ['-NoProfile', '-File', script], { env, encoding: 'utf8' });
		return { printed: stdout.split('\n').slice(0, -1), stderr };
	}

	it('passes every argument unchanged', () => {
		const quoted = [...words, '--patch={"a":"b c","d":"\\"\\\\"}', ''];
		const lines = [words, quoted].map(args => forLocalShell(commandOf(['kubectl', ...args])));
		assert.deepEqual(
			run([...lines, localCommand(['kubectl', ...words])]).printed,
			[words, quoted, words].flatMap(args => [...args, 'user=']),
		);
	});

	it('fills in a variable, and refuses the command without it', () => {
		const line = forLocalShell(commandOf(['kubectl', { before: '-p={"$a“":"', variable: 'LIMIT', after: '"}' }]));
		const { printed, stderr } = run(['$env:LIMIT = 0', line, '$env:LIMIT = $null', line]);
		assert.deepEqual(printed, ['-p={"$a“":"0"}', 'user=']);
		assert.match(stderr, /Set \$env:LIMIT first\./);
	});

	it('hides variables from one command only', () => {
		const lines = [
			['-u', 'ETCDCTL_USER'],
			['-u', 'ETCDCTL_KEY', '-u', 'ETCDCTL_USER'],
		].flatMap(unset => [forLocalShell(commandOf(['env', ...unset, 'etcdctl'])), 'etcdctl']);
		assert.deepEqual(run(lines, { ETCDCTL_USER: 'app' }).printed, ['user=', 'user=app', 'user=', 'user=app']);
	});
});
