import assert from 'node:assert/strict';
import { dirname, join } from 'node:path';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { helpOfProgram, helpOfQuorum, problemOf, type ReadHelp } from '../support/command-help.ts';
import { etcdBinaries } from '../support/etcd-binaries.ts';
import { commandsOf, readCommandsOfDocs, type PrintedCommand } from '../support/printed-commands.ts';
import { programs, readSourceTexts, textsIn } from '../support/source-texts.ts';

describe('Printed commands, compared with the help of the real programs', () => {
	const helps = new Map<string | undefined, ReadHelp>();

	before(async () => {
		const { etcdctl } = await etcdBinaries('3.6');
		helps.set('quorum', helpOfQuorum());
		helps.set('etcdctl', helpOfProgram(etcdctl));
		helps.set('etcdutl', helpOfProgram(join(dirname(etcdctl), 'etcdutl')));
		for (const name of ['kubeadm', 'kubectl']) {
			helps.set(name, helpOfProgram((await ensureKubernetes(name)).file));
		}
	});

	const problemsOf = (commands: readonly PrintedCommand[]) =>
		commands.flatMap(command => {
			const help = helps.get(command.words[0]);
			assert.ok(help);
			const problem = problemOf(command, help);
			return problem === undefined ? [] : [`${command.place}: ${command.words.join(' ')}: ${problem}`];
		});

	it('exist with their flags and have their arguments, in all texts of the product', () => {
		const commands = commandsOf(readSourceTexts());
		assert.deepEqual([...new Set(commands.map(({ words }) => words[0]))].sort(), programs);
		assert.deepEqual(problemsOf(commands), []);
	});

	it('exist with their flags in the documentation', () => {
		const commands = readCommandsOfDocs();
		assert.ok(commands.length > 100);
		assert.deepEqual(problemsOf(commands), []);
	});

	const wrong = [
		["t('Run `kubeadm certs renew`.')", /only prints help/],
		["t('Run `kubeadm certs renew etcd`.')", /unknown command etcd/],
		["t('Run `kubeadm kubeconfig user`.')", /missing/],
		["t('Then run `etcdctl member add`.')", /missing/],
		["t('Then run `etcdctl member add {0}`.')", /missing/],
		["t('Run `etcdutl defrag`.')", /missing/],
		["t('Run `etcdutl defrag --data-dir` on a copy.')", /has no value/],
		["check({ remedy: 'Use `kubectl logs --previous`.' })", /missing/],
		["t('Set it with `kubectl label node`.')", /missing/],
		["t('Run `kubectl rollout`.')", /only prints help/],
		["t('Run quorum inspect.')", /missing/],
		[`t('Run "quorum recover assess".')`, /missing/],
		["t('Run `quorum compact 1 2`.')", /too many/],
		["t('Check whether `etcdctl defragment` runs.')", /unknown command/],
		['`sleep 1 && etcdctl --endpoints=${url} snapshot restore f`', /unknown command restore/],
		["['kubectl', 'get', kind, '--all-namespace']", /unknown flag --all-namespace/],
		["etcdctl(state, url, 'move-leader')", /missing/],
		["onHost('kubeadm', 'certs', 'renew')", /only prints help/],
		["quorum(voters, 'member', 'replace')", /missing/],
		["etcdctl(member, ['defrag', '--timeout=10m'])", /unknown flag --timeout/],
	] as const;
	for (const [code, problem] of wrong) {
		it(`are found and rejected: ${code}`, () => {
			assert.match(problemsOf(commandsOf(textsIn('a.ts', code))).join(), problem);
		});
	}
});
