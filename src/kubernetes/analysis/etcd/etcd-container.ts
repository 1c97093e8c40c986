import { commandIn, isShell, programOf } from '../../../base/shell/shell-words.ts';
import { flagValues } from '../../../config/parse/command-line.ts';
import { itemsOf, textOf, type Json, type KubeObject } from '../../../model/kubernetes.ts';
import { flagOfVariable } from '../../../model/flags.ts';

/** The container of a pod that runs an etcd member, whatever its name. A proxy or a sidecar with etcdctl is none. */
export function etcdContainerIn(spec: Json | undefined): Json | undefined {
	const containers = itemsOf(spec, 'containers').filter(
		container => !etcdArguments(container)?.some(word => word === 'grpc-proxy' || word === 'gateway'),
	);
	const signs: readonly ((container: Json) => boolean)[] = [
		container => etcdArguments(container) !== undefined,
		container => textOf(container, 'name') === 'etcd',
		container => variableNames(container).some(name => /^ETCD_(?:LISTEN|ADVERTISE)_CLIENT_URLS$/.test(name)),
		container =>
			itemsOf(container, 'command').length === 0 && /(?:^|[/-])etcd(?:[:@]|$)/.test(textOf(container, 'image') ?? ''),
	];
	for (const sign of signs) {
		const found = containers.find(sign);
		if (found !== undefined) {
			return found;
		}
	}
	return undefined;
}

export function variableNames(container: Json | undefined): string[] {
	return itemsOf(container, 'env').flatMap(variable => textOf(variable, 'name') ?? []);
}

function wordsOf(container: Json | undefined): string[] {
	return ['command', 'args'].flatMap(key => itemsOf(container, key)).filter(word => typeof word === 'string');
}

/** The words after etcd in the command or its script; undefined if it does not start etcd itself. */
function etcdArguments(container: Json | undefined): string[] | undefined {
	const words = wordsOf(container);
	const command = isShell(words) ? commandIn(words[2] ?? '', 'etcd').map(({ text }) => text) : words;
	return programOf(command[0]) === 'etcd' ? command.slice(1) : undefined;
}

/**
 * The flags of etcd in a container, from its `ETCD_*` variables and its command. A value keeps its `$` where it refers to a
 * variable that is not known.
 */
export function etcdFlagsOf(container: Json | undefined, pod: KubeObject): Record<string, string> {
	const values = new Map([['HOSTNAME', pod.metadata.name]]);
	const expand = (text: string): string =>
		text.replace(
			/\$(?:\((\w+)\)|\{(\w+)\}|(\w+))/g,
			(whole, ...names: readonly (string | undefined)[]) => values.get(names[0] ?? names[1] ?? names[2] ?? '') ?? whole,
		);
	const flags: Record<string, string> = {};
	for (const variable of itemsOf(container, 'env')) {
		const name = textOf(variable, 'name') ?? '';
		const field = textOf(variable, 'valueFrom', 'fieldRef', 'fieldPath');
		const value = field === undefined ? textOf(variable, 'value') : textOf(pod, ...field.split('.'));
		if (value === undefined) {
			continue;
		}
		const expanded = expand(value);
		values.set(name, expanded);
		// The scripts of charts read more `ETCD_*` variables than etcd has flags.
		const flag = flagOfVariable(name);
		if (flag !== undefined && expanded !== '') {
			flags[flag] = expanded;
		}
	}
	const words = wordsOf(container);
	// The entry point of an image, or a wrapper, passes its flags on.
	const own = etcdArguments(container) ?? (isShell(words) ? [] : words);
	return { ...flags, ...flagValues('etcd', own.map(expand), Object.fromEntries(values)) };
}
