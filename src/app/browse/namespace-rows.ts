import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { turnsOf } from '../../base/turns.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import { kubernetesResources, resourceInWords } from '../../model/kubernetes-resources.ts';
import { PermissionError } from '../../model/permission.ts';
import { isCustom, labelKind, maxRequests, readKinds, type Kind, type Kinds } from './kinds.ts';
import { readTable, type TableLine, type TablePage } from './object-table.ts';
import { joinWords, makeMoreRow, makeNoteRow, pageRows, pageSizes, type Row } from './rows.ts';

/** Time for the requests of one row. */
const timeoutMs = 10_000;

/** Kinds that are asked for one object when a namespace is opened. A cluster can have hundreds. */
const maxProbedKinds = 100;

const namespaceKind: Kind = { ...kubernetesResources.namespaces, kind: 'Namespace' };

/** Namespaces, their kinds and their objects. `ownNamespace` is shown to a user who cannot list the others. */
export async function listNamespaceRows(cluster: ReadableCluster, ownNamespace: string): Promise<Row[]> {
	let kinds: Promise<Kinds> | undefined;
	const loadKinds = async (namespace: string | undefined) => {
		kinds ??= readKinds(cluster, AbortSignal.timeout(timeoutMs));
		const known = await kinds.catch((error: unknown) => {
			kinds = undefined;
			throw error;
		});
		return listKindRows(cluster, known, namespace);
	};
	const makeRow = ({ name, cells }: TableLine): Row => ({
		id: name,
		label: name,
		description: cells.get('Status') === 'Active' ? '' : (cells.get('Status') ?? ''),
		icon: 'symbol-namespace',
		scope: { namespace: name },
		load: () => loadKinds(name),
	});
	const shared = { id: 'no namespace', label: t('Cluster-wide'), description: '', icon: 'globe' };
	const rows = await listPage(cluster, namespaceKind, undefined, makeRow).catch((error: unknown) => {
		if (!(error instanceof PermissionError)) {
			throw error;
		}
		return [makeRow({ name: ownNamespace, cells: new Map() }), makeNoteRow('denied', error.message)];
	});
	return [{ ...shared, scope: { namespace: undefined }, load: () => loadKinds(undefined) }, ...rows];
}

/** Leaves out the kinds that have no object, and those that the user cannot list. */
async function listKindRows(cluster: ReadableCluster, known: Kinds, namespace: string | undefined): Promise<Row[]> {
	const kinds = known.kinds.filter(({ namespaced }) => namespaced === (namespace !== undefined));
	const [signal, inTurn] = [AbortSignal.timeout(timeoutMs), turnsOf(maxRequests)];
	const probed = await Promise.all(
		kinds.map(async (kind, at) => ({
			kind,
			first: at < maxProbedKinds ? await inTurn(() => probeKind(cluster, kind, namespace, signal)) : undefined,
		})),
	);
	const makeRow = (kind: Kind, count?: string): Row => ({
		id: resourceInWords(kind),
		label: labelKind(kind),
		description: joinWords(count, isCustom(kind) && kind.group),
		details: [resourceInWords(kind)],
		icon: 'folder',
		scope: { namespace, kind: kind.kind },
		load: () => listPage(cluster, kind, namespace, line => makeObjectRow(kind, namespace, line)),
	});
	const filled = probed.flatMap(({ kind, first }) =>
		typeof first === 'object' && first.lines.length > 0 ? [makeRow(kind, countObjects(first))] : [],
	);
	const unknown = probed.filter(({ first }) => first === undefined).map(({ kind }) => kind);
	const denied = probed.filter(({ first }) => first === 'denied').length;
	const others: Row = {
		id: 'other kinds',
		label: t('Other kinds'),
		description: String(unknown.length),
		details: [t('These kinds were not checked for objects.')],
		icon: 'ellipsis',
		children: () => pageRows(unknown, kind => makeRow(kind)),
	};
	const rows = [
		...filled,
		...(unknown.length > 0 ? [others] : []),
		...(denied > 0 ? [makeNoteRow('denied', t('No permission to list {0} {0|kind|kinds}', denied))] : []),
		...(known.failed.length > 0 ? [makeNoteRow('failed', t('No response from {0}', namesOf(known.failed)))] : []),
	];
	return rows.length > 0 ? rows : [makeEmptyRow()];
}

/** A backup says only that there are more. */
function countObjects({ lines, remaining }: TablePage): string {
	return remaining === undefined ? `${lines.length + 1}+` : String(lines.length + remaining);
}

/** Undefined if the request fails. The row of the kind then shows the error when it is opened. */
async function probeKind(
	cluster: ReadableCluster,
	kind: Kind,
	namespace: string | undefined,
	signal: AbortSignal,
): Promise<TablePage | 'denied' | undefined> {
	try {
		signal.throwIfAborted();
		// A file does not say how many objects follow.
		const limit = cluster.client.server.protocol === 'file:' ? pageSizes.first : 1;
		return await readTable(cluster, kind, { ...(namespace !== undefined && { namespace }), limit }, signal);
	} catch (error) {
		if (error instanceof ExpectedError || signal.aborted) {
			return error instanceof PermissionError ? 'denied' : undefined;
		}
		throw error;
	}
}

async function listPage(
	cluster: ReadableCluster,
	kind: Kind,
	namespace: string | undefined,
	makeRow: (line: TableLine) => Row,
	from?: string,
): Promise<Row[]> {
	const query = {
		...(namespace !== undefined && { namespace }),
		...(from === undefined ? { limit: pageSizes.first } : { limit: pageSizes.later, continue: from }),
	};
	const { lines, next, remaining } = await readTable(cluster, kind, query, AbortSignal.timeout(timeoutMs));
	const rows = lines.map(makeRow);
	if (next !== undefined) {
		rows.push({ ...makeMoreRow(remaining), load: () => listPage(cluster, kind, namespace, makeRow, next) });
	}
	return rows.length > 0 ? rows : [makeEmptyRow()];
}

/** Columns whose values need no heading, in the order in which they are shown. */
const plainColumns = ['Status', 'Phase', 'Ready', 'Reason', 'Object', 'Type', 'Schedule', 'Age'];

/** No check may have looked at it, so it is never green. */
function makeObjectRow(
	{ group, versions, kind }: Kind,
	namespace: string | undefined,
	{ name, cells }: TableLine,
): Row {
	const status = cells.get('Status') ?? 'Running';
	const isUnready = group === '' && kind === 'Pod' && status !== 'Running' && status !== 'Completed';
	const words = plainColumns.map(heading => {
		const text = cells.get(heading);
		return /^(?:true|false|unknown)$/i.test(text ?? '') ? `${heading}: ${text}` : text;
	});
	const apiVersion = group === '' ? versions[0] : `${group}/${versions[0]}`;
	return {
		id: name,
		label: name,
		description: joinWords(...words),
		...(isUnready ? { mark: 'unready' } : { icon: 'file' }),
		scope: { namespace, kind, name },
		details: [...cells].map(([heading, text]) => `${heading}: ${text}`),
		object: { apiVersion, kind, ...(namespace !== undefined && { namespace }), name },
	};
}

function makeEmptyRow(): Row {
	return makeNoteRow('empty', t('No objects found.'));
}
