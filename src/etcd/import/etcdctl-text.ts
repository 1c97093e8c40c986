import { withDialErrors } from './dial-errors.ts';
import { Json } from './json.ts';

/** A table row by column names in lower case, as `etcdctl -w table` prints them. */
type Row = Readonly<Record<string, string>>;

const statusColumns = 'endpoint,id,version,db size,is leader,is learner,raft term,raft index,raft applied index,errors';
/** Before etcd 3.4. */
const oldStatusColumns = 'endpoint,id,version,db size,is leader,raft term,raft index';
/** Since etcd 3.6. */
const newStatusColumns =
	'endpoint,id,version,storage version,db size,in use,percentage not in use,quota,is leader,is learner,raft term,raft index,raft applied index,errors';
const memberColumns = 'id,status,name,peer addrs,client addrs,is learner';

/** Converts text output of `etcdctl` 3.4 and newer (simple, table, fields) to its JSON. A text can have several outputs. */
export function etcdctlOutputsIn(text: string): Json[] {
	const lines = withDialErrors(text.split(/\r?\n/).map(line => line.trim()));
	const rows = [...tableRows(lines), ...lines.flatMap(simpleRow)];
	const blocks = fieldBlocks(text);
	const members = [...rows.filter(row => 'peer addrs' in row).map(memberOfRow), ...blocks.flatMap(memberOfBlock)];
	const alarms = [...lines.flatMap(alarmIn), ...blocks.flatMap(alarmOfBlock)];
	const statusRows = rows.filter(row => 'raft index' in row);
	const statuses = [
		...statusRows.map(row => statusOfRow(row, statusRows)),
		...blocks.flatMap(statusOfBlock),
		...lines.flatMap(failedStatus),
	];
	const hashes = rows.filter(row => 'hash revision' in row).map(hashOfRow);
	const healths = [...rows.filter(row => 'health' in row).map(healthOfRow), ...blocks.flatMap(healthOfBlock)];
	return [
		...lines.flatMap(jsonIn),
		...(members.length > 0 ? [new Json({ header: {}, members })] : []),
		...(alarms.length > 0 ? [new Json({ header: {}, alarms })] : []),
		...(statuses.length > 0 ? [new Json(statuses)] : []),
		...(healths.length > 0 ? [new Json(healths)] : []),
		...(hashes.length > 0 ? [new Json(hashes)] : []),
	];
}

/** JSON among other lines, such as warnings of `etcdctl` and messages of `kubectl exec`. */
function jsonIn(line: string): Json[] {
	return /^(?:\{"header"|\[\{"[Ee]ndpoint")/.test(line) ? [Json.parse(line)] : [];
}

/** Long cells continue in the next row, whose first cell is empty. etcdctl 3.7 draws lines with other characters. */
function tableRows(lines: readonly string[]): Row[] {
	const rows: Record<string, string>[] = [];
	let names: readonly string[] = [];
	for (const line of lines) {
		if (!/^[|│]/.test(line)) {
			names = /^[+├]/.test(line) ? names : [];
			continue;
		}
		const cells = line
			.slice(1, -1)
			.split(/[|│]/)
			.map(cell => cell.trim());
		const last = rows.at(-1);
		if (names.length === 0) {
			names = cells.map(cell => cell.toLowerCase().replaceAll('_', ' '));
		} else if (cells[0] === '' && last) {
			names.forEach((name, index) => (last[name] = `${last[name] ?? ''} ${cells[index] ?? ''}`.trim()));
		} else {
			rows.push(Object.fromEntries(names.map((name, index) => [name, cells[index] ?? ''])));
		}
	}
	return rows;
}

function simpleRow(line: string): Row[] {
	const health =
		/^(\S+) is (healthy|unhealthy): (?:successfully committed proposal: took = (\S+)|(?:failed to commit proposal: )?(.*))$/;
	const [, endpoint = '', word, took = '', error = ''] = health.exec(line) ?? [];
	if (word !== undefined) {
		return [{ endpoint, health: String(word === 'healthy'), took, error }];
	}
	// The API version 2 shows no duration, and no URL of a member that never started.
	const [, id = '', result, text = ''] = /^member ([0-9a-f]+) is (\w+): (.*)$/.exec(line) ?? [];
	if (result !== undefined) {
		const isHealthy = result === 'healthy';
		const url = /https?:[^\s\],]+/.exec(text)?.[0] ?? id;
		return [{ endpoint: url, health: String(isHealthy), took: '0s', error: isHealthy ? '' : `${result}: ${text}` }];
	}
	return readCommaRow(line);
}

/** A line of `endpoint hashkv`, `member list` or `endpoint status`. */
function readCommaRow(line: string): Row[] {
	const cells = line.split(/, ?/);
	if (/^\S+:\d+, \d+, \d+$/.test(line)) {
		return [named('endpoint,hash,hash revision', cells)];
	}
	if (/^[0-9a-f]{6,16}, (?:un)?started, /.test(line)) {
		return [named(memberColumns, line.split(', '))];
	}
	const isStatus = /^[0-9a-f]{6,16}$/.test(cells[1] ?? '') && /^\d+\.\d+\.\d+/.test(cells[2] ?? '');
	const isNew = /^\d+\.\d+\.\d+/.test(cells[3] ?? '');
	return isStatus
		? [named(isNew ? newStatusColumns : cells.length === 7 ? oldStatusColumns : statusColumns, cells)]
		: [];
}

/** The last column gets the rest: messages contain commas. */
function named(columns: string, cells: readonly string[]): Row {
	const names = columns.split(',');
	return Object.fromEntries(
		names.map((name, index) => [
			name,
			index === names.length - 1 ? cells.slice(index).join(', ') : (cells[index] ?? ''),
		]),
	);
}

function memberOfRow(row: Row) {
	return {
		ID: row['id'],
		name: row['name'],
		peerURLs: listOf(row['peer addrs']),
		clientURLs: listOf(row['client addrs']),
		isLearner: row['is learner'] === 'true',
	};
}

/** Only the leader's own row shows the leader. Without it, the leader is unknown, which does not mean "no leader". */
function statusOfRow(row: Row, all: readonly Row[]) {
	// Tools for OpenShift show both sizes in one column.
	const [size, inUse] = (row['db size/in use'] ?? '').split('/');
	const leader = all.find(each => each['is leader'] === 'true' && each['raft term'] === row['raft term']);
	return {
		Endpoint: row['endpoint'],
		Status: {
			header: { member_id: row['id'] },
			version: row['version'],
			dbSize: sizeOf(row['db size'] ?? size),
			dbSizeInUse: sizeOf(row['in use'] ?? inUse),
			dbSizeQuota: sizeOf(row['quota']),
			leader:
				row['is leader'] === 'true' ? row['id'] : row['errors']?.includes('no leader') ? '0' : (leader?.['id'] ?? ''),
			isLearner: row['is learner'] === 'true',
			raftTerm: Number(row['raft term']),
			raftIndex: Number(row['raft index']),
			raftAppliedIndex: Number(row['raft applied index'] ?? row['raft index']),
			errors: errorsIn(row['errors'] ?? ''),
		},
	};
}

/** etcdctl prints members that did not respond before the others. */
function failedStatus(line: string) {
	const [, Endpoint, StatusError] = /^Failed to get the status of endpoint (\S+) \((.*)\)$/.exec(line) ?? [];
	return Endpoint === undefined ? [] : [{ Endpoint, StatusError }];
}

function hashOfRow(row: Row) {
	const [hash, revision] = [Number(row['hash']), Number(row['hash revision'])];
	return { Endpoint: row['endpoint'], HashKV: { header: { revision }, hash, hash_revision: revision } };
}

function healthOfRow({ endpoint, health, took, error }: Row) {
	return { endpoint, health: health === 'true', took, error };
}

/** `2.1 GB`: powers of 1000. */
function sizeOf(text = ''): number {
	const [, amount, unit = ''] = /^([\d.]+) ?([kMGT]?)B$/.exec(text) ?? [];
	return amount === undefined ? 0 : Math.round(Number(amount) * 1000 ** ' kMGT'.indexOf(unit || ' '));
}

function listOf(text = ''): string[] {
	return text.split(/[, ]+/).filter(each => each !== '');
}

const alarm = /(?:memberID:(\d+) +)?alarm:(NOSPACE|CORRUPT)/;

function errorsIn(text: string): string[] {
	const alarms = [...text.matchAll(new RegExp(alarm, 'g'))].map(([whole]) => whole);
	const rest = alarms.reduce((left, each) => left.replace(each, ''), text).replace(/^[\s,[\]]+|[\s,[\]]+$/g, '');
	return [...alarms, ...(/[a-z]{3}/.test(rest) ? [rest] : [])];
}

function alarmIn(line: string) {
	if (/^Error: .*mvcc: database space exceeded$/.test(line)) {
		return [{ memberID: 0n, alarm: 'NOSPACE' }];
	}
	const [, id, kind] = new RegExp(`^${alarm.source}$`).exec(line) ?? [];
	return kind === undefined ? [] : [{ memberID: BigInt(id ?? 0), alarm: kind }];
}

type Block = readonly (readonly [name: string, value: string])[];

/** Lines such as `"Name" : value`; a block ends before a name that begins the next item. */
function fieldBlocks(text: string): Block[] {
	return text.split(/\n\s*\n/).flatMap(part => {
		const fields = [...part.matchAll(/^"(\w+)" :"? ?(.*?)\s*$/gm)].map(
			([, name = '', value = '']) => [name, value.replace(/^"(.*)"$/, '$1')] as const,
		);
		return fields.length > 0 ? [fields] : [];
	});
}

function fieldOf(block: Block, name: string): string | undefined {
	return block.findLast(([each]) => each === name)?.[1];
}

function idOf(block: Block, name: string): bigint {
	return BigInt(/^\d+$/.exec(fieldOf(block, name) ?? '')?.[0] ?? 0);
}

function memberOfBlock(block: Block) {
	const having = (name: string) => block.flatMap(([each, value]) => (each === name ? [value] : []));
	return fieldOf(block, 'PeerURL') === undefined
		? []
		: [
				{
					ID: idOf(block, 'ID'),
					name: fieldOf(block, 'Name'),
					peerURLs: having('PeerURL'),
					clientURLs: having('ClientURL'),
					isLearner: fieldOf(block, 'IsLearner') === 'true',
				},
			];
}

function alarmOfBlock(block: Block) {
	const kind = fieldOf(block, 'AlarmType');
	return kind === undefined ? [] : [{ memberID: idOf(block, 'MemberID'), alarm: kind }];
}

function statusOfBlock(block: Block) {
	const number = (name: string) => Number(fieldOf(block, name) ?? 0);
	return fieldOf(block, 'RaftIndex') === undefined
		? []
		: [
				{
					Endpoint: fieldOf(block, 'Endpoint'),
					Status: {
						header: {
							cluster_id: idOf(block, 'ClusterID'),
							member_id: idOf(block, 'MemberID'),
							revision: number('Revision'),
						},
						version: fieldOf(block, 'Version'),
						dbSize: number('DBSize'),
						dbSizeInUse: number('DBSizeInUse'),
						dbSizeQuota: number('DBSizeQuota'),
						leader: idOf(block, 'Leader'),
						isLearner: fieldOf(block, 'IsLearner') === 'true',
						raftTerm: number('RaftTerm'),
						raftIndex: number('RaftIndex'),
						raftAppliedIndex: number('RaftAppliedIndex'),
						errors: errorsIn(fieldOf(block, 'Errors') ?? ''),
					},
				},
			];
}

function healthOfBlock(block: Block) {
	const health = fieldOf(block, 'Health');
	return health === undefined
		? []
		: [
				{
					endpoint: fieldOf(block, 'Endpoint'),
					health: health === 'true',
					took: fieldOf(block, 'Took'),
					error: fieldOf(block, 'Error'),
				},
			];
}
