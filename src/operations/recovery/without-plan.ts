import { forFrontEnd } from '../../base/front-end.ts';
import { t } from '../../base/localize.ts';
import type { ManualStep } from '../../model/action.ts';
import { inWords } from '../../procedures/in-words.ts';
import type { Installation } from '../../procedures/installation.ts';
import { isAssessed, type Assessment } from './assessment.ts';
import { findOnlyServer, serversOf } from './rancher-server.ts';

/** The steps of `src/procedures` for what the user has asked. */
export type Purpose = (installation: Installation) => readonly ManualStep[];

/** Undefined if Quorum has plans for this installation. */
export function vendorsProcedure(installation: Installation, purpose: Purpose): string | undefined {
	switch (installation.kind) {
		case 'talos':
		case 'openshift': {
			const product = installation.kind === 'talos' ? 'Talos' : 'OpenShift';
			return `${t('{0} manages this etcd itself, so Quorum has no plan for it.', product)} ${inWords(purpose(installation))}`;
		}
		case 'statefulSet':
			return inWords(purpose(installation));
		default:
			return undefined;
	}
}

/** Why no plan may change these hosts, with the vendor's procedure for the same purpose. */
export function whyWithoutPlan(assessments: readonly Assessment[], purpose: Purpose): string | undefined {
	if (assessments.filter(isAssessed).some(({ look }) => look?.distribution === 'openshift')) {
		return vendorsProcedure({ kind: 'openshift' }, purpose);
	}
	const servers = serversOf(assessments);
	return servers.length > 0 && servers.every(({ state }) => state.datastore === 'external')
		? t(
				'{0} keeps its data in an external datastore (datastore-endpoint). Recover or restore that datastore, and keep the server token.',
				servers.map(({ name }) => name).join(', '),
			)
		: undefined;
}

/** Why no plan for etcd applies, if the only host has SQLite. Among other servers, it is one that has lost its data. */
export function whyWithoutEtcd(assessments: readonly Assessment[]): string | undefined {
	const server = findOnlyServer(assessments);
	if (server?.state.datastore !== 'sqlite') {
		return undefined;
	}
	return [
		t('{0} keeps its data in SQLite. It has no etcd and no quorum, and takes no snapshots.', server.name),
		forFrontEnd({
			commandLine: t(
				'To restore a copy of server/db/state.db, run "quorum snapshot restore state.db --hosts hosts.json". That needs the server token of that time.',
			),
			editor: t(
				'To restore a copy of server/db/state.db, use "Restore Snapshot…". That needs the server token of that time.',
			),
		}),
	].join(' ');
}
