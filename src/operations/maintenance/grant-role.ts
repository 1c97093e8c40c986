import { ExpectedError } from '../../base/errors.ts';
import { isObject } from '../../base/shapes.ts';
import { t } from '../../base/localize.ts';
import { yamlText } from '../../base/yaml-text.ts';
import { parseYaml } from '../../config/parse/limits.ts';
import { risksOf, unknownUser } from '../../report/minimal-role.ts';
import type { AppliedObject } from '../kubernetes-step.ts';
import type { Plan, PlanCluster, Step } from '../plan.ts';
import { shellCommandOf, shellCommand } from '../../base/shell/shell-command.ts';
import { callMs, planId } from './parts.ts';

const kinds = ['ClusterRole', 'ClusterRoleBinding', 'Role', 'RoleBinding'];

/** The manifest with the missing permissions: in a report as JSON, or a file of its own. */
export function rolesIn(text: string): AppliedObject[] {
	const [first, ...others] = parseYaml(text).map(document => document.toJS() as unknown);
	const role = isObject(first) && typeof first['missingRole'] === 'string' ? first['missingRole'] : undefined;
	if (role !== undefined) {
		return rolesIn(role);
	}
	if (isObject(first) && 'findings' in first) {
		throw new ExpectedError(t('This report has no missing permissions.'));
	}
	return [first, ...others].filter(each => each !== null && each !== undefined).map(roleOf);
}

function roleOf(value: unknown): AppliedObject {
	const { apiVersion, kind, metadata } = isObject(value) ? value : {};
	const isRole = apiVersion === 'rbac.authorization.k8s.io/v1' && kinds.some(each => each === kind);
	if (!isRole || !isObject(metadata) || typeof metadata['name'] !== 'string') {
		throw new ExpectedError(t('The file must be a report as JSON, or contain only roles and their bindings.'));
	}
	// The required fields were checked, and YAML without tags contains only JSON.
	return value as unknown as AppliedObject;
}

/** Creates the roles, then their bindings. `kubectl` contains the flags that select the cluster. */
export function grantPlan(
	cluster: PlanCluster,
	objects: readonly AppliedObject[],
	kubectl: readonly string[],
	createdAt: number,
): Plan {
	if (JSON.stringify(objects).includes(unknownUser)) {
		throw new ExpectedError(t('Replace {0} with the name of the user in the file.', unknownUser));
	}
	const resources = objects.flatMap(({ rules }) => listOf(rules).flatMap(rule => listOf(Object(rule).resources)));
	return {
		id: planId(createdAt, 'grant'),
		title: t('Grant permissions'),
		cluster,
		createdAt,
		notes: [...objects.flatMap(each => permissionsOf(each, objects)), ...risksOf(resources.map(String))],
		losses: [],
		steps: [...objects]
			.sort((a, b) => Number(a.kind.endsWith('Binding')) - Number(b.kind.endsWith('Binding')))
			.map(object => stepFor(object, kubectl)),
	};
}

/** What the subjects of a binding can do with its role, one sentence for each rule. */
function permissionsOf({ roleRef, subjects, metadata: { namespace } }: AppliedObject, all: readonly AppliedObject[]) {
	if (!isObject(roleRef)) {
		return [];
	}
	const users = listOf(subjects)
		.map(subject => String(Object(subject).name))
		.join(', ');
	const role = all.find(({ kind, metadata }) => kind === roleRef['kind'] && metadata.name === roleRef['name']);
	if (role === undefined) {
		return [t('{0} gets the permissions of {1} {2}.', users, String(roleRef['kind']), String(roleRef['name']))];
	}
	return listOf(role['rules']).map(rule => {
		const { verbs, resources, resourceNames, nonResourceURLs } = Object(rule);
		const names = listOf(resourceNames).join(', ');
		const what = `${[...listOf(resources), ...listOf(nonResourceURLs)].join(', ')}${names === '' ? '' : ` (${names})`}`;
		return namespace === undefined
			? t('{0} can {1} {2} in the whole cluster.', users, listOf(verbs).join('/'), what)
			: t('{0} can {1} {2} in {3}.', users, listOf(verbs).join('/'), what, namespace);
	});
}

function listOf(value: unknown): readonly unknown[] {
	return Array.isArray(value) ? value : [];
}

function stepFor(object: AppliedObject, kubectl: readonly string[]): Step {
	const { kind, metadata } = object;
	const where = metadata.namespace === undefined ? [] : ['--namespace', metadata.namespace];
	return {
		id: `${kind}-${metadata.namespace ?? ''}-${metadata.name}`.toLowerCase(),
		title: t('Apply {0} {1}', kind, metadata.name),
		action: { kind: 'kubernetes', object },
		command: shellCommandOf({
			argv: ['kubectl', ...kubectl, 'apply', '--server-side', '--field-manager=quorum', '-f', '-'],
			stdin: yamlText(object),
		}),
		precheck: { kind: 'kubernetes', object },
		undo: shellCommand(['kubectl', ...kubectl, 'delete', kind.toLowerCase(), metadata.name, ...where]),
		canRepeat: true,
		timeoutMs: callMs,
	};
}
