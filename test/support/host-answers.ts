import type { EtcdHints } from '../../src/host/find-etcd.ts';
import { HostFacts } from '../../src/host/host-facts.ts';
import { lookOf, type HostLook } from '../../src/host/look.ts';
import type { HostShell } from '../../src/host/node/shell.ts';

/** Texts by the name that the script gives them, such as `service etcd.service` or `config /etc/etcd.yml`. */
export type Answers = Readonly<Record<string, string>>;

/** Adds the survey of a host that has these units and processes. */
function withSurvey(answers: Answers): Answers {
	const subjects = (pattern: RegExp) => Object.keys(answers).flatMap(name => pattern.exec(name)?.[1] ?? []);
	const processes = subjects(/^(?:member|process) (\d+)$/).map(pid => {
		const [program] = (answers[`member ${pid}`] ?? answers[`process ${pid}`] ?? '').split(/[\0\n]/);
		return `${pid} (${program}) S ${'0 '.repeat(18)}${pid}\n`;
	});
	return {
		hostname: 'node-1\n',
		user: '0\n',
		now: String(Date.now() / 1000),
		units: subjects(/^service (.*(?:etcd|k3s).*)$/).join('\n'),
		processes: `1 (init) S ${'0 '.repeat(18)}1\n${processes.join('')}`,
		...answers,
	};
}

function outputOf(answers: Answers): string {
	return Object.entries(answers)
		.map(([name, text]) => `${name}\t${Buffer.from(text).toString('base64')}\n`)
		.join('');
}

export function lookWith(answers: Answers, hints: EtcdHints = {}): HostLook {
	return lookOf(new HostFacts(outputOf(withSurvey(answers))), hints);
}

/** A double of a host. It gives an answer only when it is asked for it, together with the other answers about that subject. */
export function shellWith(answers: Answers, asked: string[] = []): HostShell {
	const all = Object.entries(withSurvey(answers));
	const answer = (question: string): Answers => {
		const [kind, subject = ''] = question.split(/ (.*)/);
		const isPart = ([name]: readonly [string, string]): boolean =>
			kind === 'survey'
				? !name.includes(' ')
				: name.endsWith(` ${subject}`) || (kind === 'folder' && name.startsWith(`file ${subject}/`));
		const found = kind === 'found' ? { [question]: 'nothing' } : {};
		return { ...found, ...Object.fromEntries(all.filter(isPart)), [`asked ${question}`]: '' };
	};
	return {
		name: 'node-1',
		async run(argv) {
			asked.push(...argv.slice(6));
			return { code: 0, stdout: argv.slice(6).map(answer).map(outputOf).join(''), stderr: '' };
		},
	};
}
