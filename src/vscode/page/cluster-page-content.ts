import { t } from '../../base/localize.ts';
import { isOfApplications } from '../../engine/applications.ts';
import { explain, mainCauseOf } from '../../engine/explain.ts';
import { controlPlaneOf } from '../../kubernetes/analysis/control-plane.ts';
import type { ControlPlane } from '../../model/control-plane.ts';
import type { Location } from '../../model/finding.ts';
import { failedReplies, isOmitted } from '../../model/reply.ts';
import { describeLapse } from '../../report/live-member.ts';
import { listHeadNotes } from '../../report/page/gaps-line.ts';
import type { Html } from '../../report/page/html.ts';
import type { PageLinks } from '../../report/page/links.ts';
import { liveBodyOf } from '../../report/page/live-page.ts';
import type { App } from '../app.ts';
import { describeCollection } from '../bundles/bundle-node.ts';
import { listChangeLinks } from '../changes/change-links.ts';
import { commandLink, pageCommands as commands } from './command-link.ts';
import type { Cluster, ClusterState } from '../clusters/cluster.ts';
import { listCardActions } from '../findings/card-actions.ts';
import { placeLinkOf } from '../findings/finding-place.ts';
import { etcdAccessPart, listAccessNotes } from '../kubernetes/etcd-access-part.ts';
import type { SessionRun } from '../session.ts';
import { dayAndTime } from '../ui/time.ts';
import { fileUriOf } from '../nodes/host-document.ts';
import { findDiffLink } from '../nodes/lead-diff.ts';
import { findTerminalOffer } from '../terminal/terminal-offer.ts';
import { listPageActions } from './page-actions.ts';

/** The page of a cluster as it is now. `cluster` is undefined if it is no longer listed. */
export function bodyOf(app: App, key: string, cluster: Cluster | undefined, parts: readonly Html[]): Html {
	const state = app.clusters.stateOf(key);
	const { shown, health, diagnosis, facts } = state;
	const actions = cluster ? listPageActions(app, cluster, state) : [];
	const links = { ...(shown && linksOf(shown)), ...(cluster && terminalLinksOf(app, cluster)), actions };
	const entry = cluster?.access.kind === 'context' ? cluster.access.entry : undefined;
	const isOld = !health.isLive;
	const controlPlane = controlPlaneOf(facts);
	const detail = [...describeUnseenEtcd(shown, controlPlane), health.detail ?? ''].join(' ').trim();
	const sentence =
		isOld && health.at !== undefined && !shown?.report.saved
			? t('As of {0}: {1}', dayAndTime(health.at), health.sentence)
			: health.sentence;

	return liveBodyOf(shown && { report: shown.report, facts, controlPlane, checks: [] }, links, {
		key,
		name: cluster?.name ?? shown?.source.name ?? '',
		health: { ...health, sentence, detail },
		isOld,
		diagnosis,
		members: state.members.map(member => ({ ...member, lapse: describeLapse(member, health, Date.now()) })),
		course: state.course,
		trends: state.trends,
		formatTime: dayAndTime,
		status:
			cluster?.access.kind === 'bundle' && !state.isDiagnosing
				? describeCollection(cluster.access.bundle)
				: statusOf(state),
		notes: notesOf(state, cluster),
		parts,
		access: entry && shown && etcdAccessPart(app.globalState, entry, facts, actions),
	});
}

/** The user has asked about etcd, so the line below a headline about an application says what is known of it. */
function describeUnseenEtcd(run: SessionRun | undefined, plane: ControlPlane | undefined): string[] {
	const cause = run && plane?.storage.level === 'healthy' && mainCauseOf(explain(run.report));
	if (!cause || !isOfApplications(cause)) {
		return [];
	}
	return [
		run.report.members.some(({ reachable }) => reachable)
			? t('etcd is responding.')
			: t('etcd is responding, but its members were not checked.'),
	];
}

function statusOf({ health, diagnosis, isDiagnosing, isConnecting }: ClusterState): string {
	const live = isConnecting ? t('connecting…') : health.isLive ? t('live') : '';
	const diagnosed = diagnosis ? t('diagnosed at {0}', dayAndTime(diagnosis.report.takenAt)) : '';
	return [live, isDiagnosing ? t('diagnosing…') : diagnosed].filter(part => part !== '').join(' · ');
}

function notesOf(state: ClusterState, cluster: Cluster | undefined): string[] {
	const { shown, problem } = state;
	const notes: string[] = [];
	if (!cluster) {
		notes.push(t('This cluster is no longer in the list.'));
	}
	if (shown && problem !== undefined) {
		notes.push(problem);
	}
	if (state.formerId !== undefined) {
		notes.push(
			t('Another cluster now responds at this address. Its ID is {0}; before, it was {1}.', state.id, state.formerId),
		);
	}
	const { etcdAccess, statuses = [] } = state.facts;
	if (etcdAccess?.used === 'exec' && statuses.every(isOmitted)) {
		// The user has allowed etcdctl, and would not see why the page still knows so little.
		notes.push(
			...failedReplies(statuses)
				.slice(0, 1)
				.map(({ silence }) => silence.message),
		);
	}
	const shownBelow = cluster?.access.kind === 'context' ? listAccessNotes(state.facts) : [];
	return [...notes, ...(shown ? listHeadNotes(shown.report) : []).filter(note => !shownBelow.includes(note))];
}

function linksOf(run: SessionRun): PageLinks {
	return {
		investigate: { label: t('Investigate in Chat'), href: commandLink(commands.investigate, run.source.key) },
		check: id => commandLink(commands.check, id),
		fileAt: location => fileLink(run, location),
		placeOf: about => placeLinkOf(run, about),
		linksOfLead: item => [...[findDiffLink(run, item) ?? []].flat(), ...listChangeLinks(run, item)],
		actionsOf: about => listCardActions(run, about),
		compareWith: takenAt => commandLink(commands.compare, run.source.key, takenAt),
	};
}

function terminalLinksOf(app: App, cluster: Cluster): PageLinks {
	return {
		terminalFor: ({ host }, command) =>
			findTerminalOffer(app, cluster, { command, host }) && commandLink(commands.terminal, cluster.key, command, host),
	};
}

function fileLink(run: SessionRun, { file, line, column, endLine, endColumn }: Location): string | undefined {
	const uri = fileUriOf(run, file)?.toString();
	return uri === undefined
		? undefined
		: commandLink(commands.show, uri, line - 1, column - 1, endLine - 1, endColumn - 1);
}
