import type { Alarm, Reply, Status } from '../../model/facts.ts';
import { t } from '../../base/localize.ts';
import type { Found } from './found.ts';
import { goDuration } from '../../base/formats/go-duration.ts';
import type { Json } from './json.ts';
import { parseAlarms, hashOf, memberListOf, statusOf } from './messages.ts';
import { silenceInWords } from './silence-in-words.ts';

/** Reads one output of `etcdctl … -w json`, 3.4 and newer; `undefined` if it contains no facts. */
export function readEtcdctl(answer: Json, path: string): Found | undefined {
	if (answer.isObject) {
		return readObject(answer, path);
	}
	const entries = Array.isArray(answer.raw()) ? answer.items() : [];
	const first = entries[0];
	if (first?.has('Status') || first?.has('StatusError')) {
		const statuses = entries.map((entry): Reply<Status> => {
			const endpoint = entry.text('Endpoint');
			return entry.has('Status')
				? { endpoint, answer: statusOf(entry.at('Status')) }
				: { endpoint, silence: silenceInWords(entry.text('StatusError')) };
		});
		return { kind: 'etcdctl endpoint status', facts: { statuses }, gaps: {} };
	}
	if (first?.has('HashKV')) {
		const hashes = entries.map(entry => ({ endpoint: entry.text('Endpoint'), answer: hashOf(entry.at('HashKV')) }));
		return { kind: 'etcdctl endpoint hashkv', facts: { hashes }, gaps: {} };
	}
	if (first?.has('health') && first.has('endpoint')) {
		const alarms = entries.flatMap(healthAlarms);
		const facts = { linearizableReads: entries.map(healthRead), ...(alarms.length > 0 && { alarms }) };
		return { kind: 'etcdctl endpoint health', facts, gaps: {} };
	}
	return undefined;
}

/** An empty alarm list is only a header; etcdctl 3.4 prints nothing at all. */
function readObject(answer: Json, path: string): Found | undefined {
	const from = { endpoint: path, ...memberIdOf(answer) };
	if (answer.has('members')) {
		const list = { ...from, answer: memberListOf(answer) };
		return { kind: 'etcdctl member list', facts: { memberLists: [list] }, gaps: {} };
	}
	if (answer.keys.every(key => key === 'header' || key === 'alarms')) {
		const alarms = { ...from, answer: parseAlarms(answer) };
		return { kind: 'etcdctl alarm list', facts: { alarms: [alarms] }, gaps: {} };
	}
	return undefined;
}

function memberIdOf(answer: Json): { readonly memberId?: string } {
	const id = answer.at('header').id('member_id');
	return id === '0' ? {} : { memberId: id };
}

/** `Active Alarm(s): NOSPACE`: this output does not name the member. */
function healthAlarms(entry: Json): Reply<Alarm[]>[] {
	const kinds = entry.text('error').match(/\b(?:NOSPACE|CORRUPT)\b/g) ?? [];
	// Safe because the expression matches only these names.
	const answer = kinds.map(kind => ({ memberId: '0', alarm: kind as Alarm['alarm'] }));
	return answer.length > 0 ? [{ endpoint: entry.text('endpoint'), answer }] : [];
}

/** `endpoint health` sends a linearizable read. It also succeeded if the member has an alarm. */
function healthRead(entry: Json): Reply<{ tookMs: number }> {
	const endpoint = entry.text('endpoint');
	const error = entry.text('error');
	const tookMs = goDuration(entry.text('took'));
	if ((entry.bool('health') || /active alarm/i.test(error)) && tookMs !== undefined) {
		return { endpoint, answer: { tookMs } };
	}
	return { endpoint, silence: silenceInWords(error || t('The imported file does not show the reason.')) };
}
