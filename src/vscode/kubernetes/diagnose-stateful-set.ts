import { ProgressLocation, window } from 'vscode';
import { accessNeedsOf, diagnoseStatefulSet, type SetOptions } from '../../app/stateful-set/diagnose-stateful-set.ts';
import { findStatefulSet } from '../../app/stateful-set/find-stateful-set.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import { labelOfSet, type EtcdSet } from '../../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { shortNameOf } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { App } from '../app.ts';
import { editorHost } from '../diagnosis/diagnose.ts';
import { parseManifests } from '../files/manifests.ts';
import { readRunSettings } from '../settings.ts';
import { showResult } from '../diagnosis/show-result.ts';
import { unlessCancelled } from '../ui/unless-cancelled.ts';
import { keyOfSet, type SetPlace } from './stateful-set-key.ts';

type Allowed = Pick<SetOptions, 'route' | 'readsSecrets'>;

/** Diagnoses the etcd of an application, which then has its own row and page. No file of the workspace belongs to it. */
export async function diagnoseSet(app: App, place: SetPlace, deep: boolean): Promise<Report | undefined> {
	const entry = await app.kubernetes.find(place.context);
	if (!entry) {
		throw new ExpectedError(t('This cluster is no longer in the list.'));
	}
	const live = await app.kubernetes.cluster(entry);
	const state = live.opened() ? live.state : await live.connect();
	const cluster = live.opened();
	if (!cluster) {
		throw new ExpectedError('reason' in state ? state.reason : t('This cluster is not connected.'));
	}
	const key = keyOfSet(place);
	const name = `${labelOfSet(place)} (${shortNameOf(entry.context.name)})`;
	const joins = app.session.isRunning(key);
	const run = await app.session.run(key, async () =>
		window.withProgress(
			{ location: ProgressLocation.Notification, title: t('Diagnosing {0}', name), cancellable: true },
			async (progress, token) => {
				const host = editorHost(app, progress, token);
				const find = () => unlessCancelled(token, findStatefulSet(cluster, place, host.signal));
				const found = await find();
				const question = found && questionFor(found);
				const allowed = question ? await question() : { route: 'metrics' as const };
				// The pods can have changed while the question was open.
				const set = allowed && question ? await find() : found;
				if (!set || !allowed) {
					return undefined;
				}
				const { checks: settings, ...limits } = readRunSettings();
				// The kubeconfig of a workload cluster is not on this machine.
				const kubernetes = entry.workload ? undefined : entry.choice;
				const options = { ...limits, ...allowed, deep, settings, only: [], access: { kubernetes } };
				const diagnosed = await unlessCancelled(token, diagnoseStatefulSet(cluster, set, options, host));
				const source = diagnosed && { key, name, kind: 'statefulset' as const, skipVerify: diagnosed.skipVerify };
				return diagnosed && source && (await parseManifests([])).place(diagnosed, source);
			},
		),
	);
	if (run && !joins) {
		await showResult(app, run);
	}
	return run?.report;
}

/** A Secret is read, and a command runs in a pod, only if the user chooses that. Undefined if a port-forward is enough. */
function questionFor(set: EtcdSet): (() => Promise<Allowed | undefined>) | undefined {
	const { needsCertificate, secrets } = accessNeedsOf(set);
	const choices = new Map<string, Allowed>();
	const details: string[] = [];
	if (secrets.length > 0) {
		choices.set(t('Read Secret'), { route: 'metrics', readsSecrets: true });
		details.push(t('Quorum can take them from the Secret {0}. It does not store them.', secrets.join(', ')));
	}
	if (needsCertificate) {
		choices.set(t('Run etcdctl'), { route: 'exec' });
		details.push(t('Read-only etcdctl commands in the pods need no credentials on this machine.'));
	}
	if (choices.size === 0) {
		return undefined;
	}
	choices.set(t('Continue Without'), { route: 'metrics' });
	return async () => {
		const message = t('The etcd of {0} can require credentials.', labelOfSet(set));
		const answer = await window.showInformationMessage(
			message,
			{ modal: true, detail: details.join(' ') },
			...choices.keys(),
		);
		return answer === undefined ? undefined : choices.get(answer);
	};
}
