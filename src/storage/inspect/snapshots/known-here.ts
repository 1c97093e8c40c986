import { basename } from 'node:path';
import { readCatalogue } from '../../node/snapshot-catalogue.ts';
import { stateFolder } from '../../../base/node/state-folder.ts';
import { identityOfSnapshot } from '../../analysis/snapshot-record.ts';
import { endpointTag } from '../../../model/cluster-identity.ts';
import type { KnownSnapshot } from '../../../model/facts.ts';

/** Snapshots in the local catalog, newest first. Does not access the network. */
export async function snapshotsKnownHere(folder = stateFolder()): Promise<KnownSnapshot[]> {
	const all = await readCatalogue(folder);
	return all.flatMap(({ state, ...record }) =>
		state === 'foreign' || state === 'doubtful'
			? []
			: {
					clusterId: record.clusterId,
					file: basename(record.path),
					takenAt: record.takenAt,
					sizeBytes: record.sizeBytes,
					state,
					memberIds: identityOfSnapshot(record).memberIds,
					revision: record.revision,
					endpointTags: (record.endpoints ?? []).map(endpointTag),
				},
	);
}
