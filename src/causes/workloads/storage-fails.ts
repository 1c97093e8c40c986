import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { cause } from '../../engine/cause.ts';
import { findingsFrom } from '../../engine/check.ts';
import { kubectl, manual } from '../../model/action.ts';
import type { Explanation } from '../../model/cause.ts';
import type { Finding } from '../../model/finding.ts';
import { covers, fieldOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { explainMismatches } from '../../kubernetes/analysis/applications/claim-faults.ts';
import {
	findMismatch,
	findMisspelledVolume,
	findStaticVolumes,
} from '../../kubernetes/analysis/applications/volume-match.ts';
import { startMs } from '../../kubernetes/analysis/backends.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { keyOf, type Lists } from '../../kubernetes/analysis/lookup.ts';
import { nodeNameOf } from '../../kubernetes/analysis/pods.ts';
import { fieldAnchor } from '../../kubernetes/analysis/problem.ts';
import { ongoingEvents } from '../../kubernetes/analysis/recovery.ts';
import { podsSelected } from '../../kubernetes/analysis/selectors.ts';
import { stallsOf } from '../../kubernetes/analysis/workloads/stalls.ts';
import {
	classOfClaim,
	failingWorkloadsOf,
	missingDriverIn,
	provisionerOf,
} from '../../kubernetes/analysis/storage-drivers.ts';
import { isOlder } from '../../kubernetes/analysis/time.ts';
import type { KubeEvent } from '../../kubernetes/events/events.ts';
import { podsFaultOf } from '../../kubernetes/analysis/backend-fault.ts';
import { onObject, shortName } from '../../kubernetes/steps/object-steps.ts';
import storageClassMissing from '../../kubernetes/checks/storage/storage-class-missing.ts';

type ObjectFacts = Lists & { readonly now: number };

/** Equal `because` means the same fault. */
interface StorageFault extends Pick<Explanation, 'because' | 'evidence' | 'action' | 'anchor'> {
	readonly broken: readonly (KubeObject | string)[];
	/** The findings that report it for the cluster or a StatefulSet. */
	readonly findReports?: (findings: readonly Finding[]) => readonly Finding[];
}

const noDefault = 'kubernetes/default-storage-class';

/**
 * Claims get no volume, or volumes are not attached or mounted. The reason is a claim that matches no volume, a missing
 * StorageClass, the provisioner or the CSI driver.
 */
export default cause({
	id: 'kubernetes/storage-fails',
	title: 'Pods cannot get their volumes',
	needs: ['persistentVolumeClaims', 'storageClasses', 'now'],
	uses: [...dependencyFacts, 'podLogs'],
	acceptsPartial: true,
	explains: [...dependentChecks, storageClassMissing.id, noDefault],
	*find(facts, findings) {
		const faults: StorageFault[] = [
			...explainMismatches(facts, findings),
			...claimFaults(facts),
			...mountFaults(facts),
		];
		for (const all of Map.groupBy(faults, ({ because }) => because).values()) {
			const [first] = all;
			if (!first) {
				continue;
			}
			const { broken: _broken, findReports, ...fault } = first;
			const { findings: own, workloads } = dependentsOf(
				facts,
				findings,
				all.flatMap(({ broken }) => broken),
			);
			const waiting = workloads.filter(({ name }) => !/csi|provisioner/.test(name));
			yield {
				about: waiting.length > 0 ? workloadsInWords(waiting) : undefined,
				effect:
					waiting.length > 0 ? t('{0} cannot start', workloadsInWords(waiting)) : t('Claims are not getting volumes'),
				...fault,
				impact: waiting.length > 0 ? 'workloads' : 'load',
				layer: 'controllers',
				anchors: all.flatMap(({ anchor }) => anchor ?? []),
				explains: [...new Set([...own, ...(findReports?.(findings) ?? [])])],
			};
		}
	},
});

function* claimFaults(facts: ObjectFacts): Generator<StorageFault> {
	// A claim that waits for its first pod has none of these.
	const events = ongoingEvents(facts, ['ProvisioningFailed', 'ExternalProvisioning', 'FailedBinding'], Infinity);
	const byClaim = Map.groupBy(events, ({ object }) => keyOf(object));
	const pending = (facts.persistentVolumeClaims?.objects ?? []).filter(
		claim =>
			textOf(claim, 'status', 'phase') === 'Pending' &&
			!textOf(claim, 'spec', 'volumeName') &&
			!findMismatch(facts, claim),
	);
	for (const [name, claims] of Map.groupBy(pending, claim => textOf(claim, 'spec', 'storageClassName'))) {
		const [claim] = claims;
		const waiting = claims.filter(
			each => byClaim.has(keyOf(each)) && isOlder(facts.now, each.metadata.creationTimestamp, startMs),
		);
		const own = waiting.flatMap(each => byClaim.get(keyOf(each)) ?? []);
		const provisioner = claim && provisionerOf(facts, claim);
		const list = [kubectl('get', 'storageclasses')];
		const isStatic = findStaticVolumes(facts.persistentVolumes?.objects ?? []).has(name ?? '');
		const isMissing = covers(facts.storageClasses)
			? claim && !classOfClaim(facts, claim)
			: claims.some(each => byClaim.get(keyOf(each))?.some(({ message }) => message.endsWith(`"${name}" not found`)));
		if (claim && name && isMissing && !isStatic) {
			const misspelled = findMisspelledVolume(facts, claim);
			const similar = textOf(misspelled, 'spec', 'storageClassName') ?? '';
			yield {
				because: t('the StorageClass {0} does not exist', name),
				evidence: [
					t('{0} refers to StorageClass {1}, which does not exist.', keyOf(claim), name),
					...(misspelled
						? [t('The volume {0} would match, but has the class {1}.', shortName(misspelled), similar)]
						: []),
				],
				action: [
					...(misspelled
						? [manual(t('If that is the volume for it, correct the claim and create it again. Otherwise:'))]
						: []),
					manual(
						t(
							'Create a StorageClass with this name, for example as a copy of an existing one. The class of a claim cannot be changed.',
						),
						{ calls: list },
					),
				],
				anchor: fieldAnchor(claim, 'spec', 'storageClassName'),
				broken: claims,
				findReports: findings =>
					findingsFrom(storageClassMissing, findings).filter(({ data }) => data.storageClass === name),
			};
		} else if (claim && name !== undefined && !isStatic && needsStaticVolume(facts, claim)) {
			yield {
				because: t('there is no volume of the class "{0}", and nothing provisions one', name),
				evidence: [],
				action: [
					manual(t('Create a volume of this class, or create the claim again with another class.'), { calls: list }),
				],
				anchor: fieldAnchor(claim, 'spec', 'storageClassName'),
				broken: claims,
			};
		} else if (name === undefined && own.length > 0) {
			const mark = 'storageclass.kubernetes.io/is-default-class=true';
			yield {
				because: t('there is no default StorageClass'),
				evidence: evidenceOf(own),
				action: [
					manual(t('Choose a StorageClass, or install one.'), { calls: list }),
					manual(t('Set CLASS to its name, and make it the default.'), {
						calls: [kubectl('annotate', '--overwrite', 'storageclass', { variable: 'CLASS' }, mark)],
					}),
				],
				broken: waiting,
				findReports: findings => findings.filter(({ check }) => check === noDefault),
			};
		} else if (provisioner !== undefined && waiting[0]) {
			const errors = own.filter(({ reason }) => reason === 'ProvisioningFailed');
			yield {
				because:
					errors.length > 0
						? t('the provisioner {0} is failing to create volumes', provisioner)
						: t('the provisioner {0} is not responding', provisioner),
				evidence: evidenceOf(errors.length > 0 ? errors : own),
				action: [
					manual(
						errors.length > 0
							? t('Fix what the provisioner reports.')
							: t('Install the provisioner, or start its pods.'),
						{ calls: [onObject('describe', waiting[0])] },
					),
				],
				broken: waiting,
				...driverFault(facts, provisioner, [facts.deployments, facts.statefulSets], waiting),
			};
		}
	}
}

function needsStaticVolume(facts: ObjectFacts, claim: KubeObject): boolean {
	const isManual = textOf(classOfClaim(facts, claim), 'provisioner') === 'kubernetes.io/no-provisioner';
	const isOld = isOlder(facts.now, claim.metadata.creationTimestamp, startMs);
	return covers(facts.persistentVolumes) && isOld && (isManual || textOf(claim, 'spec', 'storageClassName') === '');
}

function evidenceOf(events: readonly KubeEvent[]): string[] {
	const newest = events.reduce((a, b) => (b.last > a.last ? b : a));
	return [t('{0}: {1}', keyOf(newest.object), wholeMessage(newest.message))];
}

function* mountFaults(facts: ObjectFacts): Generator<StorageFault> {
	const stalls = stallsOf(facts).filter(
		({ stage, pod }) => stage === 'volume' && isOlder(facts.now, pod.metadata.creationTimestamp, startMs),
	);
	for (const [driver, all] of Map.groupBy(stalls, ({ message }) => missingDriverIn(message))) {
		const [first] = all;
		if (driver !== undefined && first) {
			const broken = all.flatMap(({ pod }) => [pod, `Volumes/${nodeNameOf(pod)}`]);
			yield {
				because: t('the CSI driver {0} is not registered on their nodes', driver),
				evidence: [t('{0}: {1}', keyOf(first.pod), wholeMessage(first.message))],
				action: [
					manual(t('Install the node plugin of the driver, or let its DaemonSet run on these nodes.'), {
						calls: [kubectl('get', 'csinodes')],
					}),
				],
				broken,
				...driverFault(facts, driver, [facts.daemonSets], broken),
			};
		}
	}
	for (const attachment of facts.volumeAttachments?.objects ?? []) {
		const error = textOf(attachment, 'status', 'attachError', 'message');
		if (error !== undefined) {
			yield {
				because: t('the CSI driver {0} cannot attach volumes', textOf(attachment, 'spec', 'attacher') ?? ''),
				evidence: [t('{0}: {1}', keyOf(attachment), wholeMessage(error))],
				action: [manual(t('Fix what the driver reports.'), { calls: [onObject('describe', attachment)] })],
				broken: [attachment],
			};
		}
	}
}

/** The fault of the pods of a driver, if they have one. */
function driverFault(
	facts: ObjectFacts,
	driver: string,
	lists: readonly Lists['deployments'][],
	waiting: StorageFault['broken'],
): StorageFault | undefined {
	const workloads = failingWorkloadsOf(
		driver,
		lists.flatMap(list => list?.objects ?? []),
	);
	const pods = workloads.flatMap(each =>
		podsSelected(facts.pods?.objects ?? [], each.metadata.namespace, fieldOf(each, 'spec', 'selector')),
	);
	const fault = podsFaultOf(facts, pods, workloads);
	return (
		fault && {
			because: t('the storage driver {0} is down: {1}', driver, fault.reason),
			evidence: fault.evidence,
			action: fault.steps,
			broken: [...waiting, ...fault.broken],
		}
	);
}
