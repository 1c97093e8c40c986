import type { Finding } from '../model/finding.ts';
import type { MemberSummary } from '../model/members.ts';

type Named = Pick<MemberSummary, 'name' | 'endpoint' | 'id'>;

/** Characters that fit below a member in the diagram. */
const longest = 17;

/** The name of a member, or else its address or ID. */
export function memberLabel({ name, endpoint, id }: Named): string {
	return name || endpoint.replace(/^https?:\/\//, '') || id;
}

/** Shortens long names to the words that differ between the members and the word before them: `…plane-2`. */
export function shortMemberLabel(member: Named, members: readonly Named[]): string {
	const names = members.map(({ name }) => name).filter(name => name !== '');
	if (member.name === '' || new Set(names).size < 2 || names.every(name => name.length <= longest)) {
		return memberLabel(member);
	}
	const wordsOf = (name: string) => name.split(/(?=[-._])/);
	const words = wordsOf(member.name);
	const differsAt = (index: number) => names.some(name => wordsOf(name).at(index) !== words.at(index));
	const differing = words.findIndex((_word, index) => differsAt(index));
	// A number, or a part of an address, says little without the word before it.
	const start = Math.max(
		0,
		words.slice(0, differing).findLastIndex(word => /[a-z]/i.test(word)),
	);
	const end = words.findLastIndex((_word, index) => differsAt(index - words.length)) + 1;
	const kept = words.slice(start, end).join('');
	return kept === '' ? member.name : `${start > 0 ? `…${kept.slice(1)}` : kept}${end < words.length ? '…' : ''}`;
}

export function isAboutMember({ subject }: Finding, { id, endpoint }: MemberSummary): boolean {
	return subject.kind === 'member' && (subject.id && id ? subject.id === id : subject.endpoint === endpoint);
}
