import { encodeFields } from '../../src/base/formats/protobuf.ts';
import type { StepRun } from '../../src/operations/executor.ts';
import { startOddMember, type OddMember } from './odd-member.ts';

interface Listed {
	readonly id: number;
	readonly url?: string | undefined;
	readonly isLearner?: boolean;
}

/** By default, member 1 of cluster 1, a healthy leader at revision and index 100. */
export interface MemberAnswers {
	readonly cluster?: number;
	readonly id?: number;
	readonly leader?: number;
	readonly revision?: number;
	readonly applied?: number;
	readonly errors?: readonly string[];
	readonly hash?: number;
	readonly isFull?: boolean;
	readonly isDowngrading?: boolean;
	readonly members?: readonly Listed[];
}

/** Returns a function that starts test doubles of etcd members. They are closed after each test of the suite. */
export function useMemberDoubles(): (answers?: MemberAnswers) => Promise<OddMember> {
	const started: OddMember[] = [];
	afterEach(() => started.splice(0).forEach(member => member.close()));
	return async (answers = {}) => {
		const member = await startOddMember(method => encodeAnswer(method, answers));
		started.push(member);
		return member;
	};
}

/** Field numbers are those of etcd's rpc.proto. */
function encodeAnswer(method: string, answers: MemberAnswers): Uint8Array {
	const { cluster = 1, id = 1, leader = 1, revision = 100, applied = 100, errors = [], members = [{ id }] } = answers;
	const bodies: Record<string, Parameters<typeof encodeFields>[0]> = {
		Status: {
			2: '3.6.0',
			4: leader,
			5: 100,
			7: applied,
			8: errors,
			13: encodeFields({ 1: answers.isDowngrading ?? false, 2: '3.5' }),
		},
		MemberList: { 2: members.map(encodeMember) },
		HashKV: { 2: answers.hash ?? 1 },
		Alarm: { 2: answers.isFull ? [encodeFields({ 1: id, 2: 1 })] : [] },
	};
	return encodeFields({ 1: encodeFields({ 1: cluster, 2: id, 3: revision }), ...bodies[method] });
}

function encodeMember({ id, url, isLearner = false }: Listed): Uint8Array {
	return encodeFields({ 1: id, 2: `m${id}`, 3: `http://m${id}:2380`, 4: url === undefined ? [] : [url], 5: isLearner });
}

export function newStepRun(): StepRun {
	return {
		deadline: AbortSignal.timeout(20_000),
		timeoutMs: 20_000,
		cancelled: new AbortController().signal,
		tell: () => undefined,
	};
}
