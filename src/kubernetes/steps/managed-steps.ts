import { t } from '../../base/localize.ts';
import type { CommandWriter } from '../../engine/commands.ts';
import type { Call, Step } from '../../model/action.ts';
import type { FoundCause } from '../../model/cause.ts';
import type { Finding } from '../../model/finding.ts';
import { resourceNames } from '../../model/kubernetes-resources.ts';
import { findByName, keyOf, type Lists, type Named } from '../analysis/lookup.ts';
import { findManager, type Manager } from '../analysis/managers/find-manager.ts';
import { describeManager, describePlaceOfChange } from '../analysis/managers/manager-words.ts';
import { withoutChanges } from './change-steps.ts';
import { retryAnnotation } from './object-steps.ts';

/** More would hide the step. */
const maxNamed = 3;

const changingVerb = /^(?:annotate|delete|edit|label|patch|replace|rollout|scale|set)$/;

/** A writer whose steps and remedies say who manages the objects that they change. */
export function namingManagers(writer: CommandWriter, lists: Lists): CommandWriter {
	return {
		...writer,
		adapt: steps => (writer.adapt?.(steps) ?? steps).map(step => withManagers(step, lists)),
		prepareRemedy(finding) {
			const remedy = writer.prepareRemedy?.(finding) ?? finding.remedy;
			const isRollback = finding.check === 'kubernetes/rollout-stuck';
			const isChange = isRollback || finding.anchor?.kind === 'object-field';
			const managers = isChange ? findManagers(lists, objectsOf(finding)) : [];
			const isFutile = isRollback && managers.some(undoesRollback);
			return [isFutile ? t('Check the newest pods of the workload.') : remedy, ...describeAll(managers)].join(' ');
		},
	};
}

/** Evidence for the cause of a failing application, unless its steps already name the manager. */
export function describeManagersOf(lists: Lists, cause: FoundCause, findings: readonly Finding[]): string[] {
	const workloads = findings.flatMap(objectsOf).filter(({ kind }) => /^(?:Deployment|\w+Set|\w*Job|Pod)$/.test(kind));
	const objects = cause.layer === 'workloads' ? [...objectsOf(cause), ...workloads] : [];
	return findManagers(lists, objects)
		.slice(0, maxNamed)
		.map(describeManager)
		.filter(sentence => !cause.action.includes(sentence));
}

function withManagers(step: Step, lists: Lists): Step {
	const { calls = [] } = step;
	const managersOf = (call: Call): Manager[] => findManagers(lists, listChanged(call));
	const sentences = describeAll(findManagers(lists, calls.flatMap(listChanged)));
	if (sentences.length === 0) {
		return step;
	}
	const isFutile = (call: Call): boolean => call.args.includes('undo') && managersOf(call).some(undoesRollback);
	return calls.every(isFutile)
		? { kind: 'manual', text: sentences.join(' ') }
		: {
				...(step.changes ? withoutChanges(step) : step),
				calls: calls.filter(call => !isFutile(call)),
				warning: [step.warning ?? [], sentences].flat().join(' '),
			};
}

/** These restore their own template, so a rollback would only restart the pods twice. */
function undoesRollback({ tool }: Manager): boolean {
	return tool === 'provider' || tool === 'operator';
}

function describeAll(managers: readonly Manager[]): string[] {
	const groups = Map.groupBy(managers.slice(0, maxNamed), describePlaceOfChange);
	const more = managers.length - maxNamed;
	return [
		...[...groups].flatMap(([place, own]) => [...own.map(describeManager), place]),
		...(more > 0 ? [t('Other managed objects in this step: {0}.', more)] : []),
	];
}

/** The arguments `KIND/NAME` or `KIND NAME` of a command that changes objects. A deleted pod and a retry need not last. */
function listChanged({ program, args }: Call): Named[] {
	const words = args.filter(word => typeof word === 'string');
	const [verb = '', ...rest] = words.filter(word => !word.startsWith('-'));
	const isPassing = rest.some(word => /^(?:status|history|restart)$/.test(word) || word.startsWith(retryAnnotation));
	if (program !== 'kubectl' || !changingVerb.test(verb) || isPassing) {
		return [];
	}
	const namespace = words.find(word => word.startsWith('--namespace='))?.slice('--namespace='.length);
	const targets = rest.some(word => word.includes('/'))
		? rest
		: [
				rest
					.slice(verb === 'rollout' ? 1 : 0)
					.slice(0, 2)
					.join('/'),
			];
	return targets.flatMap(word => {
		const [, kind, name] = /^([a-z]+)(?:\.[a-z\d.-]+)?\/([^=/]+)$/.exec(word) ?? [];
		return kind && name && !(verb === 'delete' && kind === 'pod') ? [{ kind, namespace, name }] : [];
	});
}

/** The object with the setting, or else the subject. */
function objectsOf({ anchor, subject }: Partial<Pick<Finding, 'anchor' | 'subject'>>): Named[] {
	const about = anchor?.kind === 'object-field' ? anchor : subject?.kind === 'object' ? subject : undefined;
	return about ? [{ kind: about.kindName, namespace: about.namespace, name: about.name }] : [];
}

/** Each managed object once. Commands have the kind in lower case. */
function findManagers(lists: Lists, objects: readonly Named[]): Manager[] {
	const managers = objects.flatMap(({ kind, namespace, name }) =>
		resourceNames.flatMap(fact => {
			const list = lists[fact];
			const isOfKind = list?.objects[0]?.kind.toLowerCase() === kind.toLowerCase();
			const object = list && isOfKind ? findByName(list, namespace, name) : undefined;
			return (object && findManager(lists, object)) ?? [];
		}),
	);
	return [...new Map(managers.map(each => [keyOf(each.object), each])).values()];
}
