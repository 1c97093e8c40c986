import assert from 'node:assert/strict';
import { Command } from 'commander';
import { commandWriter } from '../../../src/app/command-writer.ts';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { withFlags } from '../../../src/cli/flags.ts';
import { withoutGoForms } from '../../../src/cli/go-forms.ts';
import { withOperationFlags } from '../../../src/cli/operations/flags.ts';
import { resumeCommand } from '../../../src/cli/operations/operate.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/report.ts';
import { MemberClient } from '../../../src/etcd/client/member-client.ts';
import { each, factsOf, statusOf } from '../../support/facts.ts';

/** The options and arguments that the action of a command gets. */
function parse(add: (command: Command) => Command, args: string[], env: Record<string, string> = {}) {
	const command = add(new Command().argument('[words...]').exitOverride()).action(() => undefined);
	command.configureOutput({ writeErr: () => undefined });
	const before = process.env;
	process.env = env;
	try {
		command.parse(withoutGoForms(args, command), { from: 'user' });
		return { ...command.opts(), words: command.args } as Record<string, unknown> & { timeout: number };
	} finally {
		process.env = before;
	}
}

describe('The flags of etcdctl', () => {
	it('take a value for a switch only after "=", and not from the value of another flag', () => {
		const flags = parse(withFlags, ['--insecure-skip-tls-verify', 'false', '--password', '--hex=0', '--', '--debug=f']);
		assert.deepEqual([flags['insecureSkipTlsVerify'], flags['password']], [true, '--hex=0']);
		assert.deepEqual(flags['words'], ['false', '--debug=f']);
		assert.throws(() => parse(withFlags, ['--insecure-transport=no']), /Use true or false/);
	});

	it('lose against the options of Quorum', () => {
		const { timeout, format } = parse(withFlags, ['--timeout=2s', '--command-timeout=9s', '--format=html', '-wjson']);
		assert.deepEqual([timeout, format], [2000, 'html']);
		assert.equal(parse(withFlags, ['--dial-timeout=9s']).timeout, 9000);
	});

	it('come from variables only for endpoints, and an invalid variable is named', () => {
		const env = { ETCDCTL_WRITE_OUT: 'json', ETCDCTL_INSECURE_SKIP_TLS_VERIFY: '1', ETCDCTL_DIAL_TIMEOUT: 'soon' };
		for (const source of [[], ['--context=prod'], ['--replay=a.json'], ['--connection=prod']]) {
			const { format, insecureSkipTlsVerify } = parse(withFlags, source, env);
			assert.deepEqual([format, insecureSkipTlsVerify], ['text', undefined]);
		}
		assert.throws(() => parse(withFlags, ['--endpoints=a'], env), /ETCDCTL_DIAL_TIMEOUT has the invalid value "soon"/);
	});

	it('keep the password after the user name if the variable has another one', () => {
		assert.equal(parse(withFlags, ['--user=a:b'], { ETCDCTL_PASSWORD: 'c' })['password'], undefined);
		assert.equal(parse(withFlags, ['--user=a'], { ETCDCTL_PASSWORD: 'c' })['password'], 'c');
	});

	it('are in the command that resumes a plan, without secrets and without variables for a saved connection', () => {
		const typed = ['-d', 'a.test', '--discovery-srv-name=b', '--insecure-transport=false', '--user=u', '--password=p'];
		assert.equal(
			resumeCommand('ID', parse(withOperationFlags, [...typed, '--auth-jwt-token=t'])),
			'quorum plan resume ID --discovery-srv a.test --discovery-srv-name b --insecure-transport=false --user u',
		);
		const saved = parse(withOperationFlags, ['--connection=prod'], { ETCDCTL_CACERT: 'other.crt' });
		assert.equal(resumeCommand('ID', saved), 'quorum plan resume ID --connection prod');
	});

	it('in variables cannot redirect or break a printed command of etcdctl', () => {
		const writer = commandWriter({}, { variables: ['ETCDCTL_DISCOVERY_SRV', 'ETCDCTL_COMMAND_TIMEOUT'] });
		const call = {
			program: 'etcdctl',
			args: ['--command-timeout=5m', 'defrag'],
			endpoints: ['http://m0:2379'],
		} as const;
		assert.match(
			writer.etcdctl(call, false).command,
			/^env -u ETCDCTL_COMMAND_TIMEOUT -u ETCDCTL_DISCOVERY_SRV etcdctl --endpoints=http:\/\/m0:2379 /,
		);
	});

	it('give the space quota of members that report none', () => {
		const statuses = each(index => {
			const { quotaBytes: _, ...status } = statusOf(index, { dbSizeBytes: 900 * 2 ** 20 });
			return status;
		});
		const collected = { facts: factsOf({ statuses, metrics: [] }), gaps: {} };
		const judge = (quotaBytes?: number) =>
			judgeRun(collected, { name: '' }, { settings: defaultSettings, only: ['etcd/quota-near-limit'], quotaBytes }, 1)
				.report;
		assert.deepEqual(findingsOf(judge()), []);
		assert.match(findingsOf(judge(2 ** 30))[0]?.message ?? '', /87 % of its space quota \(900 MiB of 1 GiB\)/);
		assert.match(judge(2 ** 30).notes.join(), /taken from --etcd-storage-quota-bytes: 1 GiB/);
	});

	it('lead to no Unix socket that only a member names, and send no token to a discovered member without TLS', async () => {
		const budget = { timeoutMs: 5000, signal: AbortSignal.timeout(5000) };
		const access = { sockets: ['unix:///nowhere/given'], token: 'a.b.c' };
		await assert.rejects(
			new MemberClient('unix:///nowhere/other', access, budget).front(),
			/cannot connect to the URL/,
		);
		await assert.rejects(new MemberClient('unix:///nowhere/given', access, budget).front(), /ENOENT/);
		await assert.rejects(new MemberClient('http://127.0.0.1:1', access, budget).token(), /not sent/);
	});
});
