import { stateGroupFormat, stateSummaryFormat } from '../../src/app/states/state-store.ts';
import { connectionFormat } from '../../src/etcd/connection/connection-format.ts';
import { eventFormat } from '../../src/kubernetes/events/history.ts';
import { journalFormat } from '../../src/operations/journal-format.ts';
import { keptKeyFormat } from '../../src/operations/keys/kept-key.ts';
import { lockFormat } from '../../src/operations/run/plan-lock.ts';
import { recordingFormat } from '../../src/report/recording.ts';
import { runFormat } from '../../src/report/run-format.ts';
import { snapshotFormat } from '../../src/storage/analysis/snapshot-format.ts';
import { knownMembersFormat } from '../../src/vscode/clusters/cluster-store.ts';
import { favoritesFormat } from '../../src/vscode/kubernetes/favorites.ts';
import { nodeDraftFormat } from '../../src/vscode/nodes/edit/draft-store.ts';

const formats = {
	connection: connectionFormat,
	event: eventFormat,
	favorites: favoritesFormat,
	journal: journalFormat,
	keptKey: keptKeyFormat,
	knownMembers: knownMembersFormat,
	lock: lockFormat,
	nodeDraft: nodeDraftFormat,
	recording: recordingFormat,
	run: runFormat,
	snapshot: snapshotFormat,
	stateGroup: stateGroupFormat,
	stateSummary: stateSummaryFormat,
};

/** The properties with which valibot's schemas refer to others. */
interface Schema {
	readonly type: string;
	readonly entries?: Readonly<Record<string, Schema>>;
	readonly item?: Schema;
	readonly value?: Schema;
	readonly wrapped?: Schema;
	readonly options?: readonly (Schema | string)[];
	readonly literal?: string | boolean;
	readonly getter?: (input: unknown) => Schema;
}

/** Every field of every stored format, also those that no sample file has. `?` marks optional ones, `=` allowed values. */
export function storedFields(): string[] {
	return [...new Set(Object.entries(formats).flatMap(([name, { schema }]) => fieldsOf(schema, name, [])))].sort();
}

function fieldsOf(schema: Schema, path: string, parents: readonly Schema[]): string[] {
	if (parents.includes(schema)) {
		return [path];
	}
	const below = (inner: Schema | undefined, step = ''): string[] =>
		inner ? fieldsOf(inner, path + step, [...parents, schema]) : [];
	const { entries = {}, options = [], item, value, wrapped, literal, getter } = schema;
	const variant = (entries['operation'] ?? entries['kind'] ?? entries['name'])?.literal;
	return [
		path,
		...(wrapped ? [`${path}?`] : []),
		...(literal === undefined ? [] : [`${path}=${literal}`]),
		...Object.entries(entries).flatMap(([key, inner]) => below(inner, variant ? `(${variant}).${key}` : `.${key}`)),
		...options.flatMap(option => (typeof option === 'string' ? `${path}=${option}` : below(option))),
		...below(item ?? value, '[]'),
		...below(wrapped),
		// The schema of a reply depends on whether it has an answer.
		...[{}, { answer: {} }].flatMap(input => below(getter?.(input))),
	];
}
