import { identifyCluster } from '../../../app/states/identity.ts';
import { listStates } from '../../../app/states/state-store.ts';
import { MiB } from '../../../base/bytes.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { PrivateFolder } from '../../../base/node/private-folder.ts';
import dataDiffers from '../../../etcd/checks/storage/data-differs.ts';
import { askAll } from '../../../etcd/client/ask.ts';
import { hashOf } from '../../../etcd/client/hash.ts';
import { MemberClient } from '../../../etcd/client/member-client.ts';
import { nodeSubject } from '../../../host/analysis/machine.ts';
import { copyMember, isExactCopy } from '../../../host/node/copy-member.ts';
import type { Member } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';
import { subjectKey } from '../../../model/subject.ts';
import { isIntact } from '../../../storage/analysis/copy-conflicts.ts';
import { hashDatabase, readDisks } from '../../../storage/inspect/read-disks.ts';
import { liveVoters } from '../../cluster-state.ts';
import { findSources } from '../../gate/source.ts';
import type { MemberFiles } from '../../guard/own-files.ts';
import { askPeers, differsFromAll, hashMs, type Hash } from './peer-hashes.ts';
import { getsHashes, type HostConnection, type MemberHost, type SeenCluster } from './read-cluster.ts';

/** A larger database is compared only after the start, because its copy would delay a repair by minutes. Quorum default. */
const maxCopyBytes = 256 * MiB;

export interface StoppedMember {
	readonly host: MemberHost;
	readonly files: MemberFiles;
	readonly own: Member;
	/** The other members that vote. */
	readonly voting: readonly Member[];
}

/** The hashes of the members that vote at one revision. */
interface VoterHashes {
	readonly hashes: readonly Hash[];
	/** Members with a leader have every committed write, so a later revision is from another history. */
	readonly areBehind: boolean;
}

/** Why the data of a member that does not respond is known to differ from that of the cluster. Read-only. */
export async function findStoredDifference(
	member: StoppedMember,
	cluster: SeenCluster,
	signal: AbortSignal,
): Promise<string | undefined> {
	const { name } = member.files;
	const verdict = await compareDatabase(member, cluster, signal).catch((error: unknown) =>
		error instanceof ExpectedError ? undefined : Promise.reject(error),
	);
	if (verdict === 'differs') {
		return t('The database on {0} has other data than the members that vote.', name);
	}
	return verdict === undefined && (await didDiffer(member, cluster))
		? t('When {0} last ran, a diagnosis found that its data differs from that of the other members.', name)
		: undefined;
}

/** HashKV of a copy against that of the members, at the revision of the copy. Undefined after a compaction since. */
async function compareDatabase(
	{ host: { shell }, files: { look, data }, voting }: StoppedMember,
	{ live, hosts }: SeenCluster,
	signal: AbortSignal,
): Promise<'same' | 'differs' | undefined> {
	const { dataDir, walDir } = look;
	const file = data?.files.find(({ path }) => path === 'snap/db');
	if (dataDir === undefined || !file || file.bytes > maxCopyBytes) {
		return undefined;
	}
	using folder = await PrivateFolder.create('copies');
	const sums = await copyMember(
		shell,
		{ dataDir, walDir },
		[file],
		folder.path,
		() => undefined,
		() => false,
	);
	const [disk] = await readDisks([folder.path], signal);
	if (!disk || !isIntact(disk)) {
		return undefined;
	}
	const { revision } = disk.database;
	const [own, { hashes, areBehind }] = await Promise.all([
		hashDatabase(disk.document, revision, signal),
		live && getsHashes(live) ? askAsClient(live, revision, signal) : askAsPeer(voting, revision, hosts),
	]);
	if (hashes.some(({ hash, compactRevision }) => hash === own.hash && compactRevision === own.compactRevision)) {
		return 'same';
	}
	// A member in a crash loop can write while it is copied.
	return (differsFromAll(own, hashes) || areBehind) && (await isExactCopy(shell, sums)) ? 'differs' : undefined;
}

async function askAsClient(
	{ state, secrets }: HostConnection,
	revision: number,
	signal: AbortSignal,
): Promise<VoterHashes> {
	const sources = findSources(state).filter(member => liveVoters(state).includes(member));
	const budget = { timeoutMs: hashMs, signal: AbortSignal.any([signal, AbortSignal.timeout(hashMs)]) };
	const clients = sources.map(({ endpoint }) => new MemberClient(endpoint, secrets.access, budget));
	const replies = await askAll(clients, client => hashOf(client, revision, signal)).finally(() =>
		clients.forEach(client => client.close()),
	);
	const hashes = answersOf(replies).map(({ answer }) => answer);
	const areBehind = sources.length > 0 && sources.every(({ status }) => status.revision < revision);
	return { hashes, areBehind: areBehind && hashes.length === 0 };
}

async function askAsPeer(
	voting: readonly Member[],
	revision: number,
	hosts: readonly MemberHost[],
): Promise<VoterHashes> {
	const answers = await askPeers(voting, revision, hosts);
	const hashes = answers.filter(answer => typeof answer === 'object');
	return { hashes, areBehind: answers.length > 0 && answers.every(answer => answer === 'behind') };
}

/** By the last kept state in which the member was not down. */
async function didDiffer({ host, own }: StoppedMember, { hosts }: SeenCluster): Promise<boolean> {
	const member = subjectKey({ kind: 'member', id: own.id, endpoint: '' });
	const subjects = [member, subjectKey(nodeSubject(host)), ...own.clientUrls];
	const states = await listStates(identifyCluster({ hosts }), () => undefined);
	for (const { summary } of states) {
		if (summary.signs.includes(`${dataDiffers.id} ${member}`)) {
			return true;
		}
		if (!summary.signs.some(sign => subjects.some(subject => sign.includes(subject)))) {
			return false;
		}
	}
	return false;
}
