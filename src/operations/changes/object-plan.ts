import { t } from '../../base/localize.ts';
import { showMasksAsHidden } from '../../base/masks.ts';
import { namesOf } from '../../base/name-list.ts';
import { yamlText } from '../../base/yaml-text.ts';
import { keptObject } from '../../kubernetes/analysis/listed/kept-object.ts';
import { kindAndName } from '../../kubernetes/analysis/managers/manager-words.ts';
import { listDifferences } from '../../kubernetes/analysis/workloads/bad-rollout.ts';
import { removeSecrets } from '../../kubernetes/client/held-objects.ts';
import { readObject } from '../../kubernetes/client/read-object.ts';
import {
	describeObjectChange,
	formatPath,
	listChangeCalls,
	listUndoCalls,
} from '../../kubernetes/steps/change-steps.ts';
import type { Call } from '../../model/action.ts';
import type { ObjectChange } from '../../model/changes/object-change.ts';
import { fieldOf, numberOf, objectLabel, type KubeObject } from '../../model/kubernetes.ts';
import { commandOf } from '../../procedures/in-words.ts';
import { callMs } from '../maintenance/parts.ts';
import type { FileDiff, Step } from '../plan.ts';
import type { ApiRoute } from './object-step.ts';
import type { PreparedChanges } from './request.ts';

/** A change with the real object before and after its dry run. */
export interface TriedChange {
	readonly change: ObjectChange;
	readonly before: KubeObject | undefined;
	readonly after: KubeObject | undefined;
}

/** Quorum defaults: for the endpoints of a Service; for a rollout, for each of its pods, and at most. */
const endpointsMs = 60_000;
const rolloutMs = 180_000;
const podMs = 30_000;
const longestRolloutMs = 1_800_000;

/** One trial for all changes, because a role and its binding work only together. */
export function planObjectChanges(tried: readonly TriedChange[], route: ApiRoute): Omit<PreparedChanges, 'hosts'> {
	const origin = route.node
		? [t('The requests go through {0}, with the credentials in {1}.', route.node.host, route.file ?? '')]
		: [];
	return {
		trials: [{ steps: tried.map((each, index) => planStep(each, index, route)), keep: [] }],
		diffs: tried.filter(({ change }) => change.kind !== 'retry').map(compare),
		notes: [...tried.flatMap(listNotes), ...origin],
	};
}

function planStep({ change, after }: TriedChange, index: number, route: ApiRoute): Step {
	const base = { kind: 'object', route, change } as const;
	// Its pods can have a fault of their own, which is no reason to take the repair back.
	const waitMs = change.kind === 'retry' || !after ? undefined : findWait(after);
	return {
		id: `object-${index + 1}`,
		title: describeObjectChange(change),
		action: base,
		command: printCalls(listChangeCalls(change), route),
		precheck: { ...base, question: 'accepted' },
		...(waitMs !== undefined && { postcheck: { ...base, question: 'working' } }),
		putBack: {
			title: t('Undo the change of {0}', kindAndName(change.object)),
			action: { ...base, isUndo: true },
			command: printCalls(listUndoCalls(change), route),
			timeoutMs: callMs,
		},
		canRepeat: true,
		timeoutMs: waitMs ?? callMs,
	};
}

/** A role takes effect at once. */
function findWait(object: KubeObject): number | undefined {
	if (fieldOf(object, 'spec', 'template') === undefined) {
		return object.kind === 'Service' ? endpointsMs : undefined;
	}
	const pods = numberOf(object, 'spec', 'replicas') ?? numberOf(object, 'status', 'desiredNumberScheduled') ?? 1;
	return Math.min(rolloutMs + pods * podMs, longestRolloutMs);
}

export function printCalls(calls: readonly Call[], { file, context, node }: ApiRoute): string {
	const flags = [
		...(file === undefined ? [] : [`--kubeconfig=${file}`]),
		...(context === undefined ? [] : [`--context=${context}`]),
	];
	const command = calls.map(({ args }) => commandOf(['kubectl', ...flags, ...args])).join(' && ');
	return node ? `# ${node.host}\n${command}` : command;
}

/** As in a recording, a text is shown only if its field is known to have no secrets. */
function hideValues(object: KubeObject | undefined): KubeObject | undefined {
	const read = readObject(object);
	return read && keptObject(removeSecrets(read));
}

function compare({ change, before, after }: TriedChange): FileDiff {
	const show = (object: KubeObject | undefined): string => {
		const shown = hideValues(object);
		const { name, namespace } = change.object;
		const metadata = { name, namespace, labels: shown?.metadata.labels };
		const text = shown ? yamlText({ ...shown, metadata, status: undefined }) : '';
		return showMasksAsHidden(text);
	};
	return { name: objectLabel(change.object), before: show(before), after: show(after) };
}

function listNotes({ change, before, after }: TriedChange): string[] {
	const name = kindAndName(change.object);
	const differ = (a: KubeObject | undefined, b: KubeObject | undefined): string[] =>
		listDifferences(fieldOf(a, 'spec', 'template'), fieldOf(b, 'spec', 'template')).map(formatPath);
	if (differ(before, after).length === 0) {
		return [];
	}
	const shown = differ(hideValues(before), hideValues(after));
	const hidden = differ(before, after).filter(path => !shown.includes(path));
	return [
		change.kind === 'roll-back'
			? t('The failing pods of {0} are deleted with their logs. The pods of the older revision keep running.', name)
			: t('{0} replaces its pods.', name),
		...(hidden.length > 0 ? [t('These values also change, but can be secrets: {0}.', namesOf(hidden))] : []),
	];
}
