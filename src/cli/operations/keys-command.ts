import { Command } from 'commander';
import type { LiveKeys, WatchHost } from '../../keys/live-keys.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { CertificateRequired } from '../../operations/in-pods.ts';
import type { ClusterState } from '../../operations/cluster-state.ts';
import type { Plan } from '../../operations/plan.ts';
import type { EditOptions, KeyEdit } from '../../operations/run/edit-keys.ts';
import { withConnectionFlags, type ConnectionFlags } from '../flags.ts';
import { notify, print, printLines, revealOf } from '../print.ts';
import { enterOf } from '../enter.ts';
import { terminalHost } from '../terminal.ts';
import { withOperationFlags, type OperationFlags } from './flags.ts';
import { operate, reportDifferences, type Entered } from './operate.ts';

const words = async () => ({
	...(await import('../../keys/live-keys-in-words.ts')),
	...(await import('../../storage/format/live-keys.ts')),
});

export function keysCommand(exit: (code: number) => void): Command {
	const command = new Command('keys').description(t('Browse, watch and change the keys of a running cluster'));
	withConnectionFlags(command.command('list [prefix]'))
		.description(t('List folders with their number of keys, and keys, directly below a prefix'))
		.action(async (prefix: string | undefined, flags: ConnectionFlags) => {
			const { code } = await readKeys(flags, keys => list(keys, prefix ?? ''));
			exit(code);
		});
	withConnectionFlags(command.command('get <key>'))
		.description(t('Show the decoded value of a key'))
		.option('--reveal', t('show the values of secrets'))
		.action(async (key: string, flags: ConnectionFlags & { readonly reveal?: boolean }) => {
			const { valueInWords } = await words();
			const { result: found, code } = await readKeys(flags, keys => keys.value(Buffer.from(key)), key);
			if (!found) {
				throw new ExpectedError(t('There is no key {0}.', key));
			}
			const { about, text, isHidden } = valueInWords(found, revealOf(flags));
			notify(...about, ...(isHidden ? [t('Secrets are hidden. Use --reveal to show them.')] : []));
			await print(text.endsWith('\n') || text === '' ? text : `${text}\n`);
			exit(code);
		});
	withConnectionFlags(command.command('watch <key>'))
		.description(t('Print each change of a key until Ctrl-C, with the fields that changed'))
		.option('--prefix', t('watch all keys with this prefix'))
		.action(async (key: string, flags: ConnectionFlags & { readonly prefix?: boolean }) => {
			await withKeys(flags, keys => follow(keys, key, flags.prefix ?? false));
			exit(0);
		});
	withChangeFlags(command.command('put <key> <value>'))
		.description(t('Set the value of a key'))
		.action(async (key: string, value: string, flags: ChangeFlags) => exit(await edit(flags, { key, value })));
	withChangeFlags(command.command('delete <key>'))
		.description(t('Delete a key'))
		.option('--prefix', t('delete all keys with this prefix'))
		.action(async (key: string, { prefix = false, ...flags }: ChangeFlags & { readonly prefix?: boolean }) =>
			exit(await edit(flags, { key, isPrefix: prefix })),
		);
	withChangeFlags(command.command('undo <plan>'))
		.description(t('Restore the keys that a plan has deleted or overwritten'))
		.option('--force', t('also restore keys that were changed later, or whose lease has expired'))
		.action(async (id: string, { force = false, ...flags }: ChangeFlags & { readonly force?: boolean }) =>
			exit(await undo(flags, id, force)),
		);
	return command;
}

interface ChangeFlags extends OperationFlags {
	readonly apiServersStopped?: boolean;
}

function withChangeFlags(command: Command): Command {
	return withOperationFlags(command).option(
		'--api-servers-stopped',
		t('confirm that all API servers are stopped, so that Kubernetes objects may be changed'),
	);
}

/** Reads from one member, and says if the endpoints are not one cluster, or have different values of `key`. */
async function readKeys<T>(
	flags: ConnectionFlags,
	work: (keys: LiveKeys) => Promise<T>,
	key?: string,
): Promise<{ readonly result: T; readonly code: number }> {
	const entered = await enterOf(flags);
	const [result, code] = await Promise.all([withKeysOf(entered, flags.timeout, work), reportDifferences(entered, key)]);
	return { result, code };
}

export async function withKeys<T>(flags: ConnectionFlags, work: (keys: LiveKeys) => Promise<T>): Promise<T> {
	return withKeysOf(await enterOf(flags), flags.timeout, work);
}

async function withKeysOf<T>(
	{ connection, secrets }: Entered,
	timeoutMs: number,
	work: (keys: LiveKeys) => Promise<T>,
): Promise<T> {
	const { LiveKeys } = await import('../../keys/live-keys.ts');
	const keys = await LiveKeys.open(connection, secrets, timeoutMs);
	try {
		return await work(keys);
	} finally {
		keys.close();
	}
}

async function list(keys: LiveKeys, prefix: string): Promise<void> {
	const { mapKeyOf, rowInWords } = await words();
	const name = mapKeyOf(Buffer.from(prefix));
	notify(t('{0} {0|key|keys}', await keys.count(name)));
	for (let from: string | undefined = name; from !== undefined;) {
		const { rows, next } = await keys.page(name, from);
		await printLines(rows.map(rowInWords));
		from = next;
	}
}

async function follow(keys: LiveKeys, key: string, isPrefix: boolean): Promise<void> {
	const { changeInWords, mapKeyOf } = await words();
	const { signal } = terminalHost(['SIGINT', 'SIGTERM']);
	await new Promise<void>((resolve, reject) => {
		const host: WatchHost = {
			onChange: change => void printLines(changeInWords(change)),
			onState: problem => notify(problem ?? t('Connected.')),
			onEnd: reason => reject(new ExpectedError(t('The watch has ended: {0}', reason))),
		};
		signal.addEventListener('abort', () => resolve());
		keys.watch(mapKeyOf(Buffer.from(key)), isPrefix, host, signal).then(() => notify(t('Watching {0}', key)), reject);
	});
}

async function edit(flags: ChangeFlags, change: KeyEdit): Promise<number> {
	const { planEdit } = await import('../../operations/run/edit-keys.ts');
	return operateOnKeys(flags, (state, keys, options) => planEdit(state, keys, change, options));
}

async function undo(flags: ChangeFlags, id: string, isForced: boolean): Promise<number> {
	const { planUndo } = await import('../../operations/run/keys/plan-undo.ts');
	return operateOnKeys(flags, (state, keys, options) =>
		planUndo(state, keys, id, { ...options, askToForce: () => isForced }),
	);
}

function operateOnKeys(
	{ apiServersStopped = false, ...given }: ChangeFlags,
	createPlan: (state: ClusterState, keys: LiveKeys, options: EditOptions) => Promise<Plan>,
): Promise<number> {
	return operate(given, async (state, flags) => {
		if (state.exec) {
			throw new CertificateRequired(t('Quorum does not change keys with etcdctl in the pods. No changes were made.'));
		}
		// The member that responds may lack the keys, which would be the wrong reason to refuse.
		(await import('../../operations/gate/gate.ts')).passGate(state, 'keys');
		return withKeys(flags, keys => createPlan(state, keys, { areApiServersStopped: apiServersStopped }));
	});
}
