import { formatDuration } from '../../base/duration.ts';
import { t } from '../../base/localize.ts';
import type { Severity } from '../../model/finding.ts';
import type { MemberSummary } from '../../model/members.ts';
import { roleWord } from '../report-words.ts';
import { html, type Html } from './html.ts';
import { quorumOf } from '../../model/members.ts';

export interface DiagramMember {
	readonly summary: MemberSummary;
	readonly label: string;
	readonly shortLabel: string;
	/** The most important fact, such as `92 % of quota`. */
	readonly fact?: string;
	/** Such as `no answer for 2 s`. Also set for a member that hangs, but is not yet called down. */
	readonly silence: string | undefined;
	/** Of its worst finding. */
	readonly severity?: Severity;
	/** Median round-trip time between the leader and this member, in milliseconds. */
	readonly roundTripMs?: number;
}

const width = 480;
const nodeRadius = 22;
/** Space for name, role and fact: on the outside of the circle, so that no line crosses it. */
const captionHeight = 50;

/** Symbols for the roles, so that color is not required. A member with a problem has ! instead, or ✕ if it is down. */
const signs = { leader: '★', follower: '●', learner: '○', responds: '✓', unknown: '?' } as const;

interface Placed {
	readonly member: DiagramMember;
	readonly x: number;
	readonly y: number;
}

/** Members in a circle with the leader at the top. Selecting a voter shows what the cluster tolerates without it. */
export function memberDiagram(members: readonly DiagramMember[]): Html {
	const leader = members.find(({ summary }) => summary.role === 'leader' && summary.reachable);
	const ordered = leader ? [leader, ...members.filter(each => each !== leader)] : members;
	const placed = ordered.map((member, index) => ({ member, ...pointOf(index, ordered.length) }));
	const [first, ...others] = placed;
	const height = Math.max(...placed.map(({ y }) => y)) + nodeRadius + (placed.length > 1 ? captionHeight : 4);
	const voters = members.map(({ summary }) => summary).filter(({ role }) => role !== 'learner');
	const responding = voters.filter(({ reachable }) => reachable);
	// A member without a leader does not count for the quorum.
	const alive = responding.filter(({ isLeaderless }) => !isLeaderless).length;
	const isKnown = voters.every(({ asked }) => asked);
	const canChoose = isKnown && voters.length > 1 && alive >= quorumOf(voters.length);
	const withoutChoice =
		responding.length >= quorumOf(voters.length)
			? t('{0} of {1} voters have a leader, {2} are required.', alive, voters.length, quorumOf(voters.length))
			: quorumWords(responding.length, voters.length);
	return html`<fieldset class="diagram">
		<legend>${t('etcd members')}</legend>
		<svg viewBox="0 0 ${width} ${height}" aria-hidden="true">
			${leader && first ? others.map(other => connection(first, other)) : []}
		</svg>
		${placed.map((each, index) => node(each, isInUpperHalf(index, placed.length), canChoose ? { alive, voters: voters.length } : undefined))}
		${isKnown && voters.length > 1 ? html`<p class="hint">${canChoose ? hintOf(responding.length, voters.length) : withoutChoice}</p>` : undefined}
	</fieldset>`;
}

function hintOf(alive: number, voters: number): string {
	return t('{0} Select a member to see what happens without it.', quorumWords(alive, voters));
}

function quorumWords(alive: number, voters: number): string {
	return t('{0} of {1} {1|voter|voters} {0|is|are} responding. A quorum needs {2}.', alive, voters, quorumOf(voters));
}

function isInUpperHalf(index: number, count: number): boolean {
	return Math.min(index, count - index) < count / 4;
}

function pointOf(index: number, count: number): Pick<Placed, 'x' | 'y'> {
	const angle = (index / count) * 2 * Math.PI;
	const [radiusX, radiusY] = count === 1 ? [0, 0] : count < 5 ? [170, 45] : count < 6 ? [170, 90] : [185, 130];
	const round = (value: number) => Math.round(value * 10) / 10;
	return {
		x: round(width / 2 + radiusX * Math.sin(angle)),
		y: round(captionHeight + nodeRadius + radiusY * (1 - Math.cos(angle))),
	};
}

function connection(from: Placed, to: Placed): Html {
	const { summary, roundTripMs, silence } = to.member;
	const state = summary.reachable && silence === undefined ? summary.role : 'down';
	// Close to the other member, where the lines are further apart.
	const share = 1 - (nodeRadius + 28) / Math.hypot(to.x - from.x, to.y - from.y);
	const at = (start: number, end: number) => Math.round(start + (end - start) * share);
	return html`<line class="link ${state}" x1="${from.x}" y1="${from.y}" x2="${to.x}" y2="${to.y}" />${
			roundTripMs === undefined || state === 'down'
				? undefined
				: html`<text x="${at(from.x, to.x)}" y="${at(from.y, to.y)}"
						>${formatDuration(Number(roundTripMs.toPrecision(2)))}</text
					>`
		}`;
}

function node(
	{ member, x, y }: Placed,
	isTop: boolean,
	quorum: { readonly alive: number; readonly voters: number } | undefined,
): Html {
	const { summary, label, shortLabel, fact, silence } = member;
	const { reachable, role } = summary;
	const level = decideLevel(member);
	// A health page shows that a member works, but not its role.
	const state = reachable ? (role === 'unknown' ? 'responds' : role) : level === 'error' ? 'down' : 'unknown';
	const sign = state === 'down' ? '✕' : level ? '!' : signs[state];
	// Relative to the width of the diagram, so that nodes stay on the ends of the lines.
	const at = `left:${percentOfWidth(x)}cqw;top:${percentOfWidth(y)}cqw`;
	const look = html`<span class="node ${state} ${level}${isTop ? ' upper' : ''}" style="${at}"
		><span class="disc" aria-hidden="true">${sign}</span><b title="${label}">${shortened(shortLabel)}</b
		><small>${silence ?? roleWord(summary)}</small
		>${fact === undefined ? undefined : html`<small class="fact">${fact}</small>`}</span
	>`;
	if (quorum === undefined || role === 'learner') {
		return look;
	}
	const { alive, voters } = quorum;
	const text = reachable
		? t('Without {0}: {1}', label, toleranceOf(summary.isLeaderless ? alive : alive - 1, voters))
		: t('{0} is not responding. {1}', label, toleranceOf(alive, voters));
	return html`<label><input type="radio" name="without" value="${label}" />${look}<output>${text}</output></label>`;
}

/** On the scale of the headline and the cards; undefined for a member without a known problem. */
function decideLevel({ summary, severity, silence }: DiagramMember): 'error' | 'warning' | undefined {
	const { reachable, asked, isLeaderless } = summary;
	if (!reachable) {
		return asked || silence !== undefined ? 'error' : undefined;
	}
	if (severity === 'error') {
		return 'error';
	}
	return severity === 'warning' || isLeaderless || silence !== undefined ? 'warning' : undefined;
}

function percentOfWidth(value: number): number {
	return Math.round((value / width) * 10_000) / 100;
}

/** Shortens a long host name in the middle, because names differ at the beginning and end. */
export function shortened(label: string): string {
	return label.length <= 17 ? label : `${label.slice(0, 7)}…${label.slice(-8)}`;
}

function toleranceOf(alive: number, voters: number): string {
	const left = alive - quorumOf(voters);
	if (left < 0) {
		return t(
			'{0} of {1} {1|voter|voters} {0|is|are} left. The cluster loses quorum: reads and writes fail.',
			alive,
			voters,
		);
	}
	return left === 0
		? t('{0} of {1} voters are left. The cluster stays up, but one more failure loses quorum.', alive, voters)
		: t('{0} of {1} voters are left. The cluster tolerates {2} more {2|failure|failures}.', alive, voters, left);
}
