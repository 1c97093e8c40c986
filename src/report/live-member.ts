import { t } from '../base/localize.ts';
import { formatRoughly } from '../base/rough-duration.ts';
import type { MemberSummary } from '../model/members.ts';
import { roleWord, sizeOf } from './report-words.ts';

/** A member of a cluster that is watched. Times are in milliseconds since 1970. */
export interface LiveMember extends MemberSummary {
	/** Set while it has no status: the last one that it gave. */
	readonly last?: (MemberSummary & { readonly at: number }) | undefined;
	/** The first request that it left unanswered. Also set before that request times out, while it is still `reachable`. */
	readonly silentSince?: number | undefined;
}

export interface Lapse {
	/** "no answer for 2 sec", in place of the role. */
	readonly silence: string | undefined;
	/** "12 sec ago: leader, 3.6.16, 2 MiB of 2 GiB", in place of version and size. */
	readonly last: string | undefined;
}

/** What to say of a member that does not show its state now. `seen` is the health of its cluster. */
export function describeLapse(
	{ last, silentSince }: LiveMember,
	seen: { readonly isLive: boolean; readonly at: number | undefined },
	now: number,
): Lapse {
	// It can have responded since the cluster was last asked.
	const silentMs = silentSince === undefined ? undefined : (seen.isLive ? now : (seen.at ?? now)) - silentSince;
	return {
		silence: silentMs === undefined ? undefined : t('no response for {0}', formatRoughly(silentMs)),
		last: last && t('{0} ago: {1}', formatRoughly(now - last.at), listValues(last).join(', ')),
	};
}

/** The same without its times, for a row that must not change each second. */
export function describeLapseBriefly({ last, silentSince }: LiveMember): Lapse {
	return {
		silence: silentSince === undefined ? undefined : t('no response'),
		last: last && t('before: {0}', listValues(last).join(', ')),
	};
}

function listValues(member: MemberSummary): string[] {
	const { version, dbSizeBytes } = member;
	return [roleWord(member), ...(version ? [version] : []), ...(dbSizeBytes === undefined ? [] : [sizeOf(member)])];
}
