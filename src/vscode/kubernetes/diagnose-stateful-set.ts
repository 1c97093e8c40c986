import { window } from 'vscode';
import { accessNeedsOf, type SetOptions } from '../../app/stateful-set/diagnose-stateful-set.ts';
import { findStatefulSet } from '../../app/stateful-set/find-stateful-set.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import { labelOfSet, type EtcdSet } from '../../kubernetes/analysis/etcd/etcd-stateful-sets.ts';
import { shortNameOf } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { App } from '../app.ts';
import { showDiagnosis } from '../diagnosis/run-diagnosis.ts';
import { keyOfSet, type SetPlace } from './stateful-set-key.ts';

type Allowed = Pick<SetOptions, 'route' | 'readsSecrets'>;

/** Diagnoses the etcd of an application, which then has its own row and page. */
export async function diagnoseSet(app: App, place: SetPlace, deep: boolean): Promise<Report | undefined> {
	const entry = await app.kubernetes.find(place.context);
	if (!entry) {
		throw new ExpectedError(t('This cluster is no longer in the list.'));
	}
	const cluster = await (await app.kubernetes.cluster(entry)).open();
	const name = `${labelOfSet(place)} (${shortNameOf(entry.context.name)})`;
	// The kubeconfig of a workload cluster is not on this machine.
	const access = { kubernetes: entry.workload ? undefined : entry.choice };
	return showDiagnosis(app, {
		row: { key: keyOfSet(place), name, kind: 'statefulset', skipVerify: false },
		deep,
		showsEarly: () => false,
		async findSource(signal) {
			const found = await findStatefulSet(cluster, place, signal);
			signal.throwIfAborted();
			const question = questionFor(found);
			const allowed = question ? await question() : { route: 'metrics' as const };
			// The pods can have changed while the question was open.
			const set = allowed && question ? await findStatefulSet(cluster, place, signal) : found;
			return allowed && { kind: 'openStatefulSet', cluster, set, reach: { ...allowed, access } };
		},
	});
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
