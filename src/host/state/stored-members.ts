import type { Member } from '../../model/facts.ts';
import type { HostState } from '../../model/host.ts';
import { parseStoredMember } from '../../storage/format/cluster-buckets.ts';
import type { HostFacts } from '../host-facts.ts';
import { linesOf } from './answers.ts';

/**
 * Follows the root bucket of a bbolt file to the bucket `members`, and prints each key and value. It reads a few pages and takes no
 * lock, so it also works while etcd hangs. Only that bucket leaves the host. It ends with `end` only if all pages were valid.
 */
const walk = String.raw`
function load(page, bytes, count,  command, line, words, n, at, start) {
	if (loaded++ > 40 || count > 16) exit
	start = used + 0
	command = sprintf("dd if=\"$db\" bs=%d skip=%.0f count=%d | od -An -v -tu1", bytes, page, count)
	while ((command | getline line) > 0) { n = split(line, words); for (at = 1; at <= n; at++) b[used++] = words[at] + 0 }
	close(command)
	if (used - start != bytes * count) exit
	return start
}
function number(at, bytes,  n) { while (bytes-- > 0) n = n * 256 + b[at + bytes]; return n + 0 }
function text(at, bytes,  s) { if (bytes > 65536) exit; while (bytes-- > 0) s = s sprintf("%c", b[at++]); return s }
function whole(page,  at) {
	at = load(page, size, 1)
	if (number(at, 8) != page) exit
	return number(at + 12, 4) ? load(page, size, number(at + 12, 4) + 1) : at
}
function visit(at, inside,  n, item, key, value) {
	if (b[at + 8] != 1 && b[at + 8] != 2) exit
	for (n = 0; n < number(at + 10, 2); n++) {
		item = at + 16 + 16 * n
		if (b[at + 8] == 1) { visit(whole(number(item + 8, 8)), inside); continue }
		key = item + number(item + 4, 4); value = key + number(item + 8, 4)
		if (inside) print text(key, value - key), text(value, number(item + 12, 4))
		else if (text(key, value - key) == "members") visit(number(value, 8) ? whole(number(value, 8)) : value + 16, 1)
	}
}
BEGIN {
	first = load(0, 80, 1); size = number(24, 4)
	if (number(16, 4) != 3977042669 || size < 512 || size > 65536) exit
	second = load(1, size, 1)
	visit(whole(number((number(second + 64, 8) > number(first + 64, 8) ? second : first) + 32, 8)), 0)
	print "end"
}`;

/** The case of `stateAnswerScript` for the question `members`. */
export const membersCase = String.raw`members)
	readable "$p" && [ -f "$p" ] || exit 0
	db=$p awk '${walk}' | clean "$q" ;;`;

/** The member list in a database of etcd. Undefined if it could not be read completely. */
export function readStoredMembers(facts: HostFacts, database: string): Member[] | undefined {
	const lines = linesOf(facts.ask('members', database));
	const members = lines.slice(0, -1).map(line => {
		const [id = '', value = ''] = line.split(/ (.*)/);
		return parseStoredMember(id, value);
	});
	const isComplete = lines.at(-1) === 'end' && members.every(({ peerUrls }) => peerUrls.length > 0);
	return isComplete && members.length > 0 ? members : undefined;
}

/** Without quorum, no member sends its list. */
export function addStoredMembers(
	facts: HostFacts,
	{ etcdData, rancher }: Pick<HostState, 'etcdData' | 'rancher'>,
): Pick<HostState, 'etcdData'> {
	const members =
		etcdData?.databaseBytes && !rancher ? readStoredMembers(facts, `${etcdData.path}/member/snap/db`) : undefined;
	return etcdData && members ? { etcdData: { ...etcdData, members } } : {};
}
