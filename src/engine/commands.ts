import { t } from '../base/localize.ts';
import type { ActionStep, Call, Step } from '../model/action.ts';
import type { Finding } from '../model/finding.ts';
import { commandOf } from '../procedures/in-words.ts';
import { discardsData } from '../procedures/intent.ts';

/** Adds what a connection needs to the commands of Quorum and etcdctl. */
export interface CommandWriter {
	/** Undefined if the program cannot connect from here. */
	quorum(call: Call): string | undefined;
	/** `isStopping`: the action stops members, so it cannot rely on an API server. */
	etcdctl(call: Call, isStopping: boolean): { readonly command: string; readonly host?: string | undefined };
	/** The flags of kubectl that select the cluster, and the host that has its kubeconfig. */
	readonly kubectl?: { readonly flags: readonly string[]; readonly host?: string | undefined } | undefined;
	/** What the user must do before a command can connect. */
	readonly preparation?: string | undefined;
	/** Completes the steps of an action, and changes or removes those that cannot help after this run. */
	adapt?(steps: readonly Step[]): readonly Step[];
	/** Adds what must happen before the commands in the remedy of a finding are accepted. */
	prepareRemedy?(finding: Finding): string;
}

interface Written {
	readonly command: string | undefined;
	readonly host?: string | undefined;
}

export { commandOf };

/** For facts without a connection, such as logs. */
const withoutConnection: CommandWriter = {
	quorum: () => undefined,
	etcdctl: ({ args, endpoints = [], output }) => {
		const words = ['etcdctl', ...endpoints.slice(0, 1).map(url => `--endpoints=${url}`), ...args];
		return { command: commandOf(output === undefined ? words : [...words, output]) };
	},
};

/** Writes the commands of an action. A plan that cannot connect is replaced by its steps. */
export function writeSteps(given: readonly Step[], writer: CommandWriter = withoutConnection): ActionStep[] {
	const steps = writer.adapt?.(given) ?? given;
	const isStopping = steps.flatMap(step => [step, ...(step.byHand ?? [])]).some(({ kind }) => kind === 'stop');
	const firstToConnect = steps.find(({ calls = [] }) =>
		calls.some(({ program }) => program === 'quorum' || program === 'etcdctl'),
	);
	return steps.flatMap((step): ActionStep[] => {
		const written = writeStep(step, call => writeCall(call, writer, isStopping));
		return step === firstToConnect && writer.preparation !== undefined
			? [{ kind: 'manual', text: writer.preparation }, ...written]
			: written;
	});
}

function writeStep(given: Step, write: (call: Call) => Written): ActionStep[] {
	const {
		calls = [],
		byHand,
		intent: _intent,
		keeps: _keeps,
		startsProgram: _starts,
		denied: _denied,
		...rest
	} = given;
	const step = discardsData(given) ? { ...rest, discardsData: true as const } : rest;
	const alternative = byHand?.flatMap(each => writeStep(each, write));
	const commands: ActionStep[] = [];
	for (const call of calls) {
		const { command, host = step.host } = write(call);
		if (command === undefined) {
			// The editor can still open the plan.
			return (alternative ?? []).map((each, index) => (index === 0 ? { ...each, repair: step.repair } : each));
		}
		const last = commands.at(-1);
		if (last && last.host === host) {
			commands[commands.length - 1] = { ...last, commands: [...(last.commands ?? []), command] };
		} else if (last) {
			commands.push({ kind: step.kind, text: t('Continue on the next host.'), host, commands: [command] });
		} else {
			commands.push({ ...step, host, commands: [command], byHand: alternative });
		}
	}
	return calls.length === 0 ? [step] : commands;
}

function writeCall(call: Call, writer: CommandWriter, isStopping: boolean): Written {
	switch (call.program) {
		case 'quorum':
			return { command: writer.quorum(call) };
		case 'etcdctl':
			return writer.etcdctl(call, isStopping);
		case 'kubectl':
			return {
				command: commandOf(['kubectl', ...(writer.kubectl?.flags ?? []), ...call.args]),
				host: writer.kubectl?.host,
			};
		case 'host':
			return { command: commandOf(call.args) };
	}
}
