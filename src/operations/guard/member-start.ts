import { ExpectedError } from '../../base/errors.ts';
import type { GuardCondition, NodeWork } from '../changes/hosts/node-action.ts';

/** A start or restart of the member of one host, forward or on the way back. */
export interface MemberStart {
	/** The name of the host in the plan. */
	readonly host: string;
	/** Its name in the report. */
	readonly name: string;
	/** The files that will differ from the present ones, with their secrets. A file that will be gone is empty. */
	readonly texts: ReadonlyMap<string, string>;
	/** The kind of plan for the gate. */
	readonly gate: string;
	/** `back`: with the old files. `back-to-fault`: etcd did not work with them. `stop`: the member is only interrupted. */
	readonly way: 'forward' | 'back' | 'back-to-fault' | 'stop';
}

export function startOf(
	{ own, name, gate = 'restart', removed = [] }: GuardCondition,
	edited: ReadonlyMap<string, string>,
	way: MemberStart['way'],
): MemberStart {
	const gone = way === 'forward' ? removed.map(path => [path, ''] as const) : [];
	return { host: own.host, name, texts: new Map([...edited, ...gone]), gate, way };
}

/** Something that only a person may accept. A step stops at a risk whose `id` its plan did not show. */
export interface Risk {
	readonly id: string;
	readonly warning: string;
	/** Set if keys can go. */
	readonly loss?: string;
}

/** The guard does not let the member start. The message names what goes on. */
export class StartRefused extends ExpectedError {
	constructor(sentences: readonly string[]) {
		super(sentences.join('\n'), { next: 'diagnose' });
	}
}

/** The other voters have no quorum without the member. That can change while a plan runs. */
export class VotesMissing extends StartRefused {}

/** As a plan shows them. */
export function describeRisks(risks: readonly Risk[]): { warnings: string[]; losses: string[] } {
	return { warnings: risks.map(({ warning }) => warning), losses: risks.flatMap(({ loss }) => loss ?? []) };
}

/** `stopped` are the units that someone has stopped, which the way back leaves so. */
export function findWayBack({ member, services }: NodeWork, stopped: readonly string[] = []): MemberStart['way'] {
	const own = services.find(({ component }) => component === member?.component);
	if (own?.back === 'stop' || stopped.includes(own?.unit ?? '')) {
		return 'stop';
	}
	return own?.worked === false ? 'back-to-fault' : 'back';
}
