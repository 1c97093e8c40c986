import { t } from '../../../base/localize.ts';
import { kubectl, manual, type Step } from '../../../model/action.ts';
import { fieldAnchorIn } from '../../../model/anchor.ts';
import type { Anchor } from '../../../model/finding.ts';
import { numberOf, textOf } from '../../../model/kubernetes.ts';
import { reasonWords } from '../checks.ts';
import { isFromTopology, templatePathOf, type Family, type Pool } from '../fleet.ts';
import { clusterApiCondition, clusterApiReference, nodeNameOfMachine } from '../objects.ts';
import { inWords, shortName, type Blocker } from './blocker.ts';
import { unprocessedOf } from './cluster.ts';
import { missingSecretOf, usualStartOf, type Stage } from './machine.ts';
import { pauseOf } from './pause.ts';
import { lostAuthorityOf } from './secrets.ts';
import { anchorIn, fixByHand, inspect, onObject, setField } from './steps.ts';

/** One blocker for the Machines of a pool that are held up in the same way. It describes the one that waits longest. */
export function machineBlockers(family: Family, pool: Pool, stages: readonly Stage[]): Blocker[] {
	const sorted = stages.toSorted((a, b) => (a.since ?? '').localeCompare(b.since ?? ''));
	const groups = Map.groupBy(sorted, ({ role, condition, isWait }) =>
		[role, condition.type, condition.reason, isWait].join(),
	);
	return [...groups.values()].flatMap(([first, ...others]) => (first ? blockerOf(family, pool, first, others) : []));
}

function blockerOf(family: Family, pool: Pool, stage: Stage, others: readonly Stage[]): Blocker {
	const { role, machine, reference, condition, isWait, since } = stage;
	const { owner } = pool;
	const evidence: string[] = [];
	if (others.length > 0) {
		const names = others.slice(0, 5).map(each => each.machine.metadata.name);
		evidence.push(
			t('{0} more {0|Machine|Machines} {0|reports|report} the same, such as {1}.', others.length, names.join(', ')),
		);
	}
	const ready = numberOf(owner, 'status', 'readyReplicas') ?? 0;
	const wanted = numberOf(owner, 'spec', 'replicas');
	if (wanted !== undefined) {
		evidence.push(t('{0} has {1} of {2} {2|Machine|Machines} ready.', shortName(owner), ready, wanted));
	}
	const path = role === 'node' ? undefined : templatePathOf(owner, role);
	const blocker: Blocker = {
		kind: 'not-ready',
		object: machine,
		condition,
		effect: effectOf(family, pool, stage),
		because:
			role === 'node'
				? t('{0} reports {1}={2}: {3}', shortName(machine), condition.type, condition.status, reasonWords(condition))
				: t('{0} {1} is not ready: {2}', reference.kind, reference.name, reasonWords(condition)),
		evidence,
		action: [inspect(family, reference), ...stepsFor(pool, stage)],
		anchor: anchorIn(family, owner, path ? [...path, 'name'] : ['metadata', 'name']),
		covers: [owner, ...pool.sets, ...[stage, ...others].flatMap(each => [each.machine, ...each.parts])],
		isOutage: wanted === undefined || ready < wanted || (role === 'node' && pool === family.controlPlane),
		isWait,
		since,
		usualMs: role === 'infrastructure' ? usualStartOf(family.machines) : undefined,
	};
	const part = stage.parts.at(-1);
	const pause = part && pauseOf(family.cluster, part, [machine]);
	if (pause) {
		return { ...pause, covers: blocker.covers };
	}
	const unprocessed = part && isWait ? unprocessedOf(family, part) : undefined;
	if (unprocessed) {
		return { ...blocker, because: unprocessed.because, action: unprocessed.action, isUnusual: true };
	}
	const secret = missingSecretOf(family.facts, stage);
	if (secret === undefined) {
		return { ...blocker, ...lostAuthorityOf(family, stage) };
	}
	const apply = kubectl(`--namespace=${reference.namespace ?? ''}`, 'apply', '-f', { variable: 'FILE' });
	return {
		...blocker,
		kind: 'missing',
		because: t(
			'{0} names {1} "{2}", which does not exist',
			`${reference.kind} ${reference.name}`,
			'Secret',
			secret.name,
		),
		evidence: [t('{0} reports {1}: {2}', reference.kind, condition.type, reasonWords(condition)), ...evidence],
		action: [
			manual(
				t('If "{0}" is the right name, create the object from its manifest. Set FILE to that file.', secret.name),
				{
					calls: [apply],
				},
			),
		],
		anchor: secretAnchor(family, pool, secret.index),
	};
}

function effectOf({ cluster, controlPlane }: Family, pool: Pool, { machine }: Stage): string {
	const name = inWords(cluster);
	if (nodeNameOfMachine(machine) !== undefined) {
		return pool === controlPlane
			? t('{0} has a control plane Machine that is not ready', name)
			: t('{0} has a worker that is not ready', name);
	}
	if (clusterApiCondition(pool.owner, 'RollingOut')?.status === 'True') {
		return t('The rollout of {0} waits for a Machine', name);
	}
	return pool === controlPlane ? t('{0} waits for a control plane Machine', name) : t('{0} waits for a worker', name);
}

function stepsFor({ owner }: Pool, { role, machine, condition }: Stage): Step[] {
	if (role === 'node') {
		const text =
			nodeNameOfMachine(machine) === undefined
				? t('Read the cloud-init log on the machine, and compare the providerID of Machine and node.')
				: t('Diagnose the workload cluster, and repair node {0}.', nodeNameOfMachine(machine) ?? '');
		return [manual(text)];
	}
	const steps = [fixByHand()];
	const path = condition.type === 'CertificatesAvailable' ? undefined : templatePathOf(owner, role);
	// A Machine with a provider ID has disks, even if a restore has lost its status.
	const isEmpty = textOf(machine, 'spec', 'providerID') === undefined && nodeNameOfMachine(machine) === undefined;
	if (path && isEmpty && !isFromTopology(owner) && owner.kind !== 'MachinePool') {
		steps.push(
			manual(
				t(
					'If the template is wrong, create a corrected copy and set NAME to its name. Then replace this Machine, which never had a node.',
				),
				{
					calls: [
						setField(owner, [...path, 'name'], { variable: 'NAME' }),
						onObject('delete', machine, '--ignore-not-found', '--wait=false'),
					],
					warning: t('Existing Machines that were created from another template are replaced.'),
				},
			),
		);
	}
	return steps;
}

function secretAnchor(family: Family, { owner }: Pool, index: number): Anchor {
	const field = ['files', index, 'contentFrom', 'secret', 'name'];
	const path = templatePathOf(owner, 'bootstrap');
	const template = path && clusterApiReference(owner, ...path);
	if (template === undefined || isFromTopology(owner)) {
		return anchorIn(family, owner, ['spec', 'kubeadmConfigSpec', ...field]);
	}
	const subject = { ...template, apiVersion: `${template.group}/`, kindName: template.kind };
	return fieldAnchorIn(subject, 'spec', 'template', 'spec', ...field);
}
