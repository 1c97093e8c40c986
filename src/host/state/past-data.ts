import type { Member } from '../../model/facts.ts';
import type { HostFacts } from '../host-facts.ts';
import { defined, linesOf } from './answers.ts';
import { etcdFolderAt } from './node.ts';
import { readStoredMembers } from './stored-members.ts';

/** A database of etcd on a host. Times are by the clock of the host. */
export interface DataCopy {
	readonly path: string;
	readonly writtenAt: number;
}

/** What a host shows about the past of a data directory. */
export interface PastData {
	/** The member list in its database. */
	readonly members: readonly Member[];
	/** When the folder `member` was created, if the file system knows it. */
	readonly createdAt?: number | undefined;
	readonly writtenAt?: number | undefined;
	/** The last time at which the log shows that etcd served clients, from whichever directory. */
	readonly servedAt?: number | undefined;
	/** Other databases in it, beside it and in the usual folders. */
	readonly copies: readonly DataCopy[];
}

/** Cases of `exactAnswerScript`. A member that served writes its database when a signal stops it. */
export const pastCases = String.raw`
served)
	if [ "$p" = static-pod ]; then
		logs=$(ls -tr /var/log/pods/kube-system_etcd-*/etcd/*.log)
		[ -z "$logs" ] || tail -q -n 20000 $logs
	else journalctl -q -u "$p" -n 20000 -o short-iso-precise --no-pager; fi | awk '
		/starting an etcd server/ { serves = 0 }
		/ready to serve client requests/ { serves = 1; at = $1 }
		serves && /received signal; shutting down/ { at = $1 }
		END { print at }' | put "$q" ;;
copies)
	find "$p/" "$p"?* /var/lib/etcd*/ -maxdepth 5 -path '*/snap/db' -type f | head -n 50 | while read -r f; do
		[ "$f" -ef "$p/member/snap/db" ] || stat -c '%Y %n' "$f"
	done | put "$q" ;;`;

/** `log` is the unit of etcd, or `static-pod`. */
export function readPastData(facts: HostFacts, dataDir: string, log: string): PastData {
	const folder = etcdFolderAt(facts, dataDir);
	const copies = linesOf(facts.ask('copies', dataDir)).map(line => {
		const [seconds = '', database = ''] = line.split(/ (.*)/);
		const path = database.replaceAll('//', '/').replace(/(?:\/member)?\/snap\/db$/, '');
		return { path, writtenAt: Number(seconds) * 1000 };
	});
	return defined({
		members: readStoredMembers(facts, `${dataDir}/member/snap/db`) ?? [],
		createdAt: folder?.createdAt,
		writtenAt: folder?.writtenAt,
		servedAt: Date.parse(facts.ask('served', log)?.trim() ?? '') || undefined,
		copies: [...new Map(copies.map(copy => [copy.path, copy])).values()],
	});
}
