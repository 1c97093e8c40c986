import assert from 'node:assert/strict';
import { allChecks } from '../../../src/app/checks-for.ts';
import { describeRemedy } from '../../../src/engine/remedy.ts';
import { renderRemedy } from '../../../src/procedures/remedy.ts';
import { installations } from '../../support/installations.ts';
import { allRemedies } from '../../support/remedies.ts';
import { commandsOf, type PrintedCommand } from '../../support/printed-commands.ts';
import { readSourceTexts, textsIn, unquoted, type SourceTexts } from '../../support/source-texts.ts';

/** Finds what breaks a rule, as "place: text". */
type Rule = (texts: SourceTexts) => string[];

/** A verb as an instruction: at the start of a sentence or clause. */
const asked = (verbs: string, object = '') =>
	new RegExp(`(?:^|[.:,] |\\b(?:and|or|then|Or|Then) )(?:${verbs})\\b${object}`, 'i');

const wholeRemedies = new Map<unknown, string>(allChecks.map(check => [check.remedy, describeRemedy(check)]));

/** The texts of the product, with each remedy as it reads on every installation instead of its parts. */
function readAdvice(): SourceTexts {
	const { texts, lists } = readSourceTexts();
	const rendered = allRemedies.flatMap(({ id, remedy, on }) =>
		[...new Set(on.map(name => renderRemedy(remedy, installations[name])))].map(text => ({
			place: `src/logs/ ${id}`,
			text,
			isSentence: true,
		})),
	);
	return { texts: [...texts.filter(({ isVariant }) => !isVariant), ...rendered], lists };
}

/** A sentence that matches `advice` must also match `needs`. Titles have no full stop. */
function sentences(advice: RegExp, needs = /(?!)/, where = /./): Rule {
	return ({ texts }) =>
		texts
			.filter(({ isSentence, text, place }) => isSentence && /\.$/.test(text) && where.test(place))
			.map(({ text, place }) => ({ text: wholeRemedies.get(text) ?? text, place }))
			.filter(({ text }) => advice.test(text.replace(/\b(?:Do not|Never) [^.:]*/g, '')) && !needs.test(text))
			.map(({ place, text }) => `${place}: ${text}`);
}

function commands(isWrong: (line: string) => boolean): Rule {
	const lineOf = ({ words }: PrintedCommand) => words.join(' ');
	return texts =>
		commandsOf(texts)
			.filter(command => !command.isMention && isWrong(lineOf(command)))
			.map(command => `${command.place}: ${lineOf(command)}`);
}

/** Advice that does not know the state of the cluster. For causes and plans, the engine and the prechecks do. */
const remedies = /\/checks\/|^src\/logs\/|distributions\.ts/;
const tolerates = /only while the cluster tolerates a failure/;

const rules: readonly { name: string; find: Rule; wrong: readonly string[] }[] = [
	{
		name: 'deletes no data directory, WAL or snapshot',
		find: sentences(
			asked(
				'delete|empty|erase|wipe|remove|clear',
				'(?: (?:its|the|their|this|that|old))* (?:data(?: director|[,.]| and)|member folder|WAL|snapshot(?: file)?s?[ ,.]|database|server/db|/var/lib/etcd)',
			),
		),
		wrong: ['Stop it, delete its data directory, and add it.', 'Empty the data directory.', 'Then delete server/db.'],
	},
	{
		name: 'says where the old data goes if it asks for an empty data directory',
		find: sentences(/\bempt(?:y data director|ied)|directory is empty/, /aside|start (?:no|any) member/, remedies),
		wrong: ['Add the node with an empty data directory.'],
	},
	{
		name: 'restarts members only while the cluster tolerates a failure',
		find: sentences(
			asked('restart|reboot|stop one', '[^.]*\\b(?:members?|etcd|servers?|K3s|control plane nodes)\\b'),
			tolerates,
			remedies,
		),
		wrong: ['Restart the member that lags behind.', 'Renew it, then restart etcd.'],
	},
	{
		name: 'changes all members one at a time',
		find: sentences(
			asked('set|raise|update|upgrade|bring|downgrade', '[^.]*\\b(?:every member|all members|the members)\\b'),
			new RegExp(`at a time[^.]*${tolerates.source}`),
			remedies,
		),
		wrong: ['Set --quota-backend-bytes on every member.', 'Update the members one at a time.'],
	},
	{
		name: 'removes, replaces and defragments members with a plan, which checks the quorum',
		find: sentences(
			new RegExp(
				`${asked('remove|replace', ' (?:\\w+ ){0,2}(?:members?|voters?)\\b').source}|${asked('defragment').source}|etcdctl (?:defrag|member|move-leader|compact|alarm|snapshot)(?! list)`,
				'i',
			),
			// Where no plan works, the advice has the condition itself, or says so.
			/`quorum (?:member|defrag|alarm resolve)|Continue only if the other members have quorum|has no plan for this/,
			remedies,
		),
		wrong: ['Replace the member.', 'Remove voters.', 'Compact and defragment.', 'Run `etcdctl defrag`.'],
	},
	{
		name: 'says what a compaction deletes',
		find: sentences(
			new RegExp(
				`${asked('compact|enable compaction|set (?:--)?auto-compaction-retention').source}|\`quorum (?:compact|alarm resolve)`,
				'i',
			),
			/older values/,
			remedies,
		),
		wrong: ['Compact the history.', 'Run `quorum alarm resolve`.'],
	},
	{
		name: 'gives a host no address that another machine has',
		find: sentences(
			/\bgive [^.]*(?:address|former ones)[^.]* again|address[^.]*restore the old/i,
			/another machine has/,
		),
		wrong: ['Give the host its former address again.', 'If the address has changed, restore the old one.'],
	},
	{
		name: 'says what kubeadm reset deletes',
		find: sentences(/`kubeadm reset/, /deletes|lost/),
		wrong: ['Run `kubeadm reset`, and join again.'],
	},
	{
		name: 'moves a file aside before a phase of kubeadm that would keep it',
		find: sentences(/kubeadm init phase (?:certs|kubeconfig)/, /\b(?:aside|away)\b.*kubeadm init phase/),
		wrong: ['Run `kubeadm init phase kubeconfig kubelet --config FILE`.'],
	},
	{
		name: 'gives kubeadm the configuration, without which it uses default names and addresses',
		find: commands(
			line => /^kubeadm (?:init phase (?!upload-certs)\S+|kubeconfig user)/.test(line) && !line.includes('--config'),
		),
		wrong: ['Run `kubeadm init phase certs etcd-peer`.'],
	},
	{
		name: 'gives etcdctl more than 5 s to defragment',
		find: commands(line => /^etcdctl .*\bdefrag\b/.test(line) && !line.includes('--command-timeout')),
		wrong: ['Run `etcdctl defrag`.'],
	},
	{
		name: 'compares the hashes of all members at one revision',
		find: texts => [
			...sentences(/`etcdctl[^`]* hashkv/, /hashkv(?=[^`]*--cluster)(?=[^`]*--rev)/)(texts),
			...sentences(asked('compare', '[^.]* hashes'), /one revision/, remedies)(texts),
		],
		wrong: ['Run `etcdctl endpoint hashkv --cluster`.', 'Compare the data hashes.'],
	},
	{
		name: 'quotes every value in a command',
		// The folder of a backup job is one that needs no quoting.
		find: texts =>
			commands(line => line.includes(unquoted))(texts).filter(each => !each.includes('backup-documents.ts')),
		wrong: ['Run `quorum inspect {0}`.'],
	},
];

describe('Advice that is followed literally', () => {
	for (const { name, find, wrong } of rules) {
		it(name, () => {
			for (const text of wrong) {
				assert.equal(find(textsIn('src/etcd/checks/a.ts', `t('${text}', path)`)).length, 1, text);
			}
			assert.deepEqual(find(readAdvice()), []);
		}).timeout(60_000);
	}
});
