import { GiB } from '../../base/bytes.ts';
import type { ComponentSpec, Member, Status } from '../../model/facts.ts';
import { sameUrl } from '../../model/members.ts';
import { integerFlag, type Flags } from '../../model/flags.ts';

/** A difference between a file and the running member. */
export interface Drift {
	/** The flag; missing if the version differs. */
	readonly flag?: string;
	readonly inFile: string;
	readonly running: string;
}

export interface Running {
	readonly status: Status;
	/** Entry in the member list; missing if there is no list. */
	readonly member?: Member;
	readonly quotaBytes?: number;
}

/** etcd's default if the flag is missing or 0. */
const defaultQuotaBytes = 2 * GiB;

/** Differences between a file and the running member. Values that either does not report are ignored. */
export function driftOf(spec: ComponentSpec, { status, member, quotaBytes }: Running): Drift[] {
	const { version, flags, memberName } = spec;
	const isOwn = memberName !== undefined;
	return [
		...(version !== undefined && version !== status.version ? [{ inFile: version, running: status.version }] : []),
		...quotaDrift(flags, quotaBytes),
		...(isOwn && member
			? [
					...urlDrift('advertise-client-urls', flags['advertise-client-urls'], member.clientUrls),
					...urlDrift('initial-advertise-peer-urls', flags['initial-advertise-peer-urls'], member.peerUrls),
				]
			: []),
	];
}

function quotaDrift(flags: Flags, running: number | undefined): Drift[] {
	const flag = 'quota-backend-bytes';
	const bytes = integerFlag(flags, flag);
	if (bytes === undefined || bytes < 0 || running === undefined) {
		return [];
	}
	return (bytes || defaultQuotaBytes) === running
		? []
		: [{ flag, inFile: flags[flag] ?? '', running: String(running) }];
}

/** The order does not matter, and a placeholder in the file is not a difference. */
function urlDrift(flag: string, text: string | undefined, running: readonly string[]): Drift[] {
	const urls = (text ?? '').split(',').filter(url => url !== '');
	const isGap = urls.length === 0 || /[${}<>]/.test(text ?? '') || running.length === 0;
	const isSame = urls.length === running.length && urls.every(url => running.some(other => sameUrl(url, other)));
	return isGap || isSame ? [] : [{ flag, inFile: urls.join(','), running: running.join(',') }];
}
