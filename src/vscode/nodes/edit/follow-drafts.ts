import { Disposable } from 'vscode';
import { ExpectedError } from '../../../base/errors.ts';
import { machinesOf } from '../../../host/analysis/machine.ts';
import type { App } from '../../app.ts';
import { saveTypedSecrets } from '../../documents/typed-secrets.ts';
import { showDraftMarkers } from './draft-markers.ts';
import { showDraftStatus } from './draft-status.ts';
import { withReading } from './draft-text.ts';
import { withoutTypedSecrets, type NodeDraft } from './draft-store.ts';
import { documentOf, findState, readDrafts, uriOf, type NodeDrafts } from './node-drafts.ts';
import { draftScheme } from './schemes.ts';
import type { TextFiles } from './text-files.ts';

/** Quorum default. */
const rereadMs = 60_000;

/** Keeps the editors of drafts in step with their texts, their nodes and their clusters. */
export async function followDrafts(app: App, files: TextFiles): Promise<NodeDrafts> {
	const drafts = await readDrafts(app);
	const forEach = (cluster: string, work: (draft: NodeDraft) => Promise<void> | undefined): void => {
		for (const draft of drafts.all().filter(each => each.cluster === cluster)) {
			work(draft)?.catch((error: unknown) => logFailure(app, error));
		}
	};
	app.editing.own(
		Disposable.from(
			drafts.onDidChange(draft => files.refresh(uriOf(draft))),
			saveTypedSecrets(draftScheme, document => {
				const draft = drafts.at(document.uri);
				const text = document.getText();
				return draft !== undefined && withoutTypedSecrets({ ...draft, text }) !== text;
			}),
			showDraftStatus(drafts),
			showDraftMarkers(app, drafts),
			rereadAfterDiagnoses(app, drafts),
			app.clusters.onDidRename(({ from, to }) => forEach(from.key, draft => drafts.put({ ...draft, cluster: to.key }))),
			app.clusters.onDidForget(key =>
				forEach(key, draft => {
					drafts.targets.delete(draft.id);
					return findState(draft) === 'unsaved' || documentOf(draft) ? undefined : drafts.remove(draft);
				}),
			),
		),
	);
	return drafts;
}

/** A fix, an Undo or another person can have changed the file. The diagnosis has just logged in to the same host. */
function rereadAfterDiagnoses(app: App, drafts: NodeDrafts): Disposable {
	const tried = new Map<string, number>();
	const reread = async (draft: NodeDraft): Promise<void> => {
		const [run, target] = [app.session.latest(draft.cluster), drafts.targets.get(draft.id)];
		const isRead = machinesOf(run?.collected.facts.hosts ?? []).some(({ name }) => name === draft.host);
		if (!run || !target || !isRead || run.report.takenAt <= Math.max(draft.readAt, tried.get(draft.id) ?? 0)) {
			return;
		}
		tried.set(draft.id, run.report.takenAt);
		const { readNodeFile } = await import('../../../operations/run/changes/node-file.ts');
		const real = await readNodeFile(target, run, draft.host, draft.path, AbortSignal.timeout(rereadMs));
		await drafts.put(withReading(drafts.latest(draft), real, Date.now()));
	};
	return Disposable.from(
		app.session.onDidChange(() => {
			// During its plan, a text is on the node only on trial.
			for (const draft of drafts.all().filter(each => documentOf(each) && !drafts.planning.includes(each.id))) {
				reread(draft).catch((error: unknown) => logFailure(app, error));
			}
		}),
	);
}

function logFailure({ log }: App, error: unknown): void {
	if (error instanceof ExpectedError) {
		log.warn(error.message);
	} else {
		log.bug(error);
	}
}
