import * as v from 'valibot';
import { moment, text, type Infer } from '../base/schema.ts';
import { withoutSecretsInValue } from '../base/secrets.ts';
import { isObject } from '../base/shapes.ts';
import { withRenamed, type StoredFields, type StoredFormat } from '../base/stored-format.ts';
import { actionShape } from './action-shape.ts';
import { etcdctl } from './etcdctl.ts';
import { planShape } from './plan-shape.ts';

const entry = v.variant('kind', [
	v.object({ kind: v.literal('plan'), at: moment, plan: planShape }),
	// The user approved the plan; required again after each interruption.
	v.object({ kind: v.literal('approved'), at: moment }),
	v.object({ kind: v.literal('before'), at: moment, step: text }),
	v.object({
		kind: v.literal('after'),
		at: moment,
		step: text,
		outcome: v.picklist(['done', 'was-done', 'failed', 'cancelled']),
		reported: v.exactOptional(text),
		freedBytes: v.exactOptional(v.number()),
		// The step stopped before its action, so a result that exists later is not from this attempt.
		stoppedBeforeAction: v.exactOptional(v.boolean()),
		// The step can never succeed, so the plan is not offered for resuming.
		isOutdated: v.exactOptional(v.boolean()),
	}),
	// The way back of a step ran, because the plan stopped in its trial.
	v.object({ kind: v.literal('put-back'), at: moment, step: text, isDone: v.boolean(), reported: text }),
	// Another plan has undone this one.
	v.object({ kind: v.literal('undone'), at: moment, by: text }),
	v.object({ kind: v.literal('end'), at: moment, outcome: v.picklist(['completed', 'cancelled', 'failed']) }),
]);

/** One line of a journal. The first contains the plan; each step has a line before its start and one after its end. */
export type JournalEntry = Infer<typeof entry>;

export const journalFormat: StoredFormat<JournalEntry> = { version: 1, schema: entry, upgrade };

function upgrade(fields: StoredFields): StoredFields {
	const { plan } = fields;
	return isObject(plan) && Array.isArray(plan['steps'])
		? {
				...fields,
				plan: {
					...plan,
					cluster: withRevision(plan['cluster']),
					steps: plan['steps'].map(withUndoAsText).map(withoutSecretCommands).map(withOwnResult),
				},
			}
		: withRenamed(fields, 'told', 'reported');
}

/** If no member reported a revision, it is `Infinity`, which JSON stores as `null`. Any later revision fits. */
function withRevision(cluster: unknown): unknown {
	return isObject(cluster) && isObject(cluster['identity']) && cluster['identity']['revision'] === null
		? { ...cluster, identity: { ...cluster['identity'], revision: 0 } }
		: cluster;
}

/** Early journals of `member update` have an action as `undo`. */
function withUndoAsText(step: unknown): unknown {
	if (!isObject(step)) {
		return step;
	}
	const { undo } = step;
	if (!v.is(actionShape, undo) || undo.kind !== 'etcd' || undo.call.name !== 'member-update') {
		return step;
	}
	const words = ['member', 'update', undo.call.memberId, `--peer-urls=${undo.call.peerUrls.join(',')}`];
	return { ...step, undo: etcdctl({ etcdctlFlags: [] }, undo.endpoint, ...words) };
}

/** Early journals of `keys put` have the old and the new value in their commands. A placeholder there could be copied. */
function withoutSecretCommands(step: unknown): unknown {
	if (!isObject(step) || step['id'] !== 'put') {
		return step;
	}
	const hasSecret = (command: unknown): boolean =>
		typeof command === 'string' && command.startsWith('etcdctl ') && withoutSecretsInValue(command) !== command;
	const { undo, ...others } = step;
	return { ...(hasSecret(undo) ? others : step), ...(hasSecret(step['command']) && { command: '' }) };
}

/** Up to version 0.5, this followed from the ID or the call of a step. */
function withOwnResult(step: unknown): unknown {
	if (!isObject(step) || !v.is(actionShape, step['action'])) {
		return step;
	}
	const { id, action } = step;
	const isCall = action.kind === 'etcd' && ['snapshot', 'member-add'].includes(action.call.name);
	const isScript = action.kind === 'ssh' && /^(force|place|download)-/.test(String(id));
	return isCall || isScript ? { ...step, needsOwnResult: true } : step;
}
