import { groupOf } from '../../model/anchor.ts';
import type { LogOwner, SavedListing } from '../saved.ts';
import { parseArguments, type Arguments, type Command } from './command.ts';
import { kindNamed, type Kind } from './kinds.ts';

/** What a command of kubectl asked for. */
export interface KubectlCall extends Arguments {
	readonly verb: string;
	/** Undefined for the namespace of the context, and for all namespaces. */
	readonly namespace: string | undefined;
	readonly kinds: readonly Kind[];
	/** Its output has all objects of these kinds. */
	readonly isComplete: boolean;
}

const valueFlags =
	/^(?:namespace|output|selector|field-selector|container|context|cluster|kubeconfig|server|user|token|as|sort-by|label-columns|tail|since|since-time|request-timeout|chunk-size|raw|for|types|v)$/;
const shortFlags = {
	A: 'all-namespaces',
	c: 'container',
	f: 'filename',
	k: 'filename',
	L: 'label-columns',
	l: 'selector',
	n: 'namespace',
	o: 'output',
	p: 'previous',
	s: 'server',
	w: 'watch',
};
const selectingFlags = ['selector', 'field-selector', 'filename', 'watch-only', 'for', 'types', 'raw'];

/** What `kubectl get all` lists. */
const all = ['po', 'svc', 'ds', 'deploy', 'rs', 'sts', 'hpa', 'cj', 'job'];

export function kubectlCallOf({ words, output }: Command): KubectlCall | undefined {
	if (words[0] !== 'kubectl') {
		return undefined;
	}
	const { operands: own, flags } = parseArguments(words.slice(1), valueFlags, shortFlags);
	const [verb = '', ...operands] = own;
	const [types = '', name] = verb === 'events' ? ['events'] : /^(?:get|describe)$/.test(verb) ? operands : [];
	const names = types.split(',').flatMap(type => (type === 'all' ? all : type.replace(/\/.*/s, '')));
	const isSelected = name !== undefined || types.includes('/') || selectingFlags.some(flag => flags.has(flag));
	return {
		verb,
		operands,
		flags,
		// A variable is not expanded in a transcript.
		namespace: flags.has('all-namespaces') ? undefined : /^[a-z\d-]+$/.exec(flags.get('namespace') ?? '')?.[0],
		kinds: names.flatMap(each => kindNamed(each) ?? []),
		isComplete: output === 'whole' && !isSelected,
	};
}

/** `namespace` is that of the context, if the text shows it. */
export function listingsOf(call: KubectlCall, namespace: string | undefined): SavedListing[] {
	return call.kinds.flatMap(kind => {
		const isEverywhere = !kind.isNamespaced || call.flags.has('all-namespaces');
		const scope = isEverywhere ? undefined : (call.namespace ?? namespace);
		return isEverywhere || scope !== undefined
			? [{ group: groupOf(kind.apiVersion), kind: kind.kind, namespace: scope }]
			: [];
	});
}

/** For `kubectl logs`. The log of a workload or a selector is that of an unknown pod. */
export function logOwnerOf({ operands, flags, namespace }: KubectlCall, notice: string): LogOwner {
	const [target = '', second] = operands;
	const pod = /^(?:(?:pods?|po)\/)?([a-z\d][a-z\d.-]*)$/.exec(target)?.[1];
	const container = flags.get('container') ?? second ?? /^Defaulted container "([^"]+)"/.exec(notice)?.[1];
	return {
		...(namespace !== undefined && { namespace }),
		...(pod !== undefined && { pod }),
		...(container !== undefined && { container }),
		...(flags.has('previous') && flags.get('previous') !== 'false' && { isPrevious: true }),
	};
}
