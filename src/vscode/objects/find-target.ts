import { Uri } from 'vscode';
import { isObject } from '../../base/shapes.ts';
import type { App } from '../app.ts';
import { objectTargetOf } from '../kubernetes/object-document.ts';
import { demandMember } from '../members/member-of.ts';
import { createMemberTarget, type Target } from './target.ts';

/**
 * From the arguments of a command: a row; the key of a cluster, an object and a container; a member; or the URI of a log or of
 * events. Asks for what is missing. Undefined if the user cancels.
 */
export async function findTarget(app: App, ...args: readonly unknown[]): Promise<Target | undefined> {
	const [first, object, container] = args[0] instanceof Uri ? parseQuery(args[0]) : args;
	const given = objectTargetOf(first, object);
	if (given) {
		return { ...given, container: typeof container === 'string' ? container : undefined };
	}
	if (isObject(first) && ('memberId' in first || 'endpoint' in first)) {
		return createMemberTarget(await demandMember(app, first));
	}
	return (await import('./pick-target.ts')).pickTarget(app, first);
}

function parseQuery({ scheme, path, query }: Uri): readonly unknown[] {
	const value: unknown = scheme === 'quorum' && /^\/(?:log|events)\//.test(path) ? JSON.parse(query) : [];
	return Array.isArray(value) ? value : [];
}
