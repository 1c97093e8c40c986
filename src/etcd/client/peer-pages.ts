import { plain } from '../../base/plain.ts';
import { isObject } from '../../base/shapes.ts';
import type { Member } from '../../model/facts.ts';

/** Far more than the list of any real cluster. */
const maxPageLength = 64 * 1024;
const maxTextLength = 300;

/** The page `/members` of a peer port; undefined if it is not a member list. */
export function parsePeerMembers(body: string): Member[] | undefined {
	// An ID has 64 bits, which a number would round.
	const list = parsePage(body.slice(0, maxPageLength).replace(/"id":(\d{1,20})/g, '"id":"$1"'));
	if (!Array.isArray(list) || !list.every(isObject) || !list.every(({ id }) => /^\d+$/.test(readText(id)))) {
		return undefined;
	}
	return list.map(({ id, name, peerURLs, clientURLs, isLearner }) => ({
		id: BigInt(readText(id)).toString(16),
		name: readText(name),
		peerUrls: Array.isArray(peerURLs) ? peerURLs.map(readText) : [],
		clientUrls: Array.isArray(clientURLs) ? clientURLs.map(readText) : [],
		isLearner: isLearner === true,
	}));
}

/** The page `/version` of a peer port; empty if it has no version of etcd. */
export function parsePeerVersion(body: string): string {
	const page = parsePage(body.slice(0, maxPageLength));
	return isObject(page) ? readText(page['etcdserver']) : '';
}

function readText(value: unknown): string {
	return typeof value === 'string' ? plain(value, maxTextLength) : '';
}

function parsePage(body: string): unknown {
	try {
		return JSON.parse(body);
	} catch {
		return undefined;
	}
}
