import type { Refused } from '../engine/diagnose.ts';
import type { FactName } from '../model/facts.ts';
import type { Permission } from '../model/permission.ts';
import { t } from '../base/localize.ts';
import { needsYamlQuotes, yamlQuoted } from '../base/yaml-quoting.ts';
import type { JsonObject } from '../base/yaml-text.ts';

const api = 'rbac.authorization.k8s.io';

/** Placeholder if the API server did not report the user. */
export const unknownUser = 'NAME-OF-THE-USER';

/**
 * YAML that grants exactly the missing permissions: a Role for each namespace and a ClusterRole for the rest, with
 * bindings for the user. The names contain a hash of the rules, so no role that was granted before is replaced.
 */
export function minimalRole(permissions: readonly Permission[], user = unknownUser): string {
	const scopes = Map.groupBy(permissions, permission => ('page' in permission ? undefined : permission.namespace));
	const objects = [...scopes].flatMap(([namespace, each]) => objectsFor(namespace, rulesOf(each), user));
	return `${warningOn(permissions)}${objects.join('---\n')}`;
}

function warningOn(permissions: readonly Permission[]): string {
	const resources = permissions.flatMap(permission => ('page' in permission ? [] : [permission.resource]));
	return risksOf(resources)
		.map(line => `# ${line}\n`)
		.join('');
}

/** Sentences about permissions with security risks. */
export function risksOf(resources: readonly string[]): string[] {
	return [
		...(resources.includes('secrets') ? [t('Permission to list Secrets also allows reading them.')] : []),
		...(resources.includes('pods/exec')
			? [t('Permission to run commands in an etcd pod gives full access to the cluster.')]
			: []),
	];
}

/** The role for facts that a run could not read; by default for all of them. */
export function roleFor({ user, permissions }: Refused, facts?: readonly FactName[]): string {
	const missing = Object.entries(permissions).filter(([fact]) => facts?.some(each => each === fact) ?? true);
	return minimalRole(
		missing.map(([, permission]) => permission),
		user,
	);
}

/** A template, because each report imports this file, and loading the yaml library would slow down each diagnosis. */
function objectsFor(namespace: string | undefined, rules: readonly JsonObject[], user: string): string[] {
	const kind = namespace === undefined ? 'ClusterRole' : 'Role';
	const name = `quorum-${fingerprint(JSON.stringify([rules, user]))}`;
	const scope = namespace === undefined ? '' : `  namespace: ${nameText(namespace)}\n`;
	const head = (of: string): string => `apiVersion: ${api}/v1\nkind: ${of}\nmetadata:\n  name: ${name}\n${scope}`;
	const roleRef = `roleRef:\n  apiGroup: ${api}\n  kind: ${kind}\n  name: ${name}\n`;
	const subjects = `subjects:\n- apiGroup: ${api}\n  kind: User\n  name: ${nameText(user)}\n`;
	return [`${head(kind)}rules:\n${rules.map(ruleLine).join('')}`, `${head(`${kind}Binding`)}${roleRef}${subjects}`];
}

function nameText(name: string): string {
	return /^\w[\w.:@/-]*(?<!:)$/.test(name) && !needsYamlQuotes(name) ? name : yamlQuoted(name);
}

/** One rule per line, because there can be many. JSON is valid YAML. */
function ruleLine(rule: JsonObject): string {
	const fields = Object.entries(rule).map(([name, words]) => `${name}: ${JSON.stringify(words).replaceAll(',', ', ')}`);
	return `- {${fields.join(', ')}}\n`;
}

/** Resources of one group with the same verbs and names share a rule. Secrets have their own, which is easy to remove. */
function rulesOf(permissions: readonly Permission[]): JsonObject[] {
	const alike = Map.groupBy(permissions, permission => {
		if ('page' in permission) {
			return JSON.stringify(permission.verbs);
		}
		const { verbs, group, names, resource } = permission;
		return JSON.stringify([verbs, group, names, resource === 'secrets']);
	});
	return [...alike.values()].map(ruleOf);
}

function ruleOf(permissions: readonly Permission[]): JsonObject {
	const [first] = permissions;
	const verbs = first?.verbs ?? [];
	if (first === undefined || 'page' in first) {
		return { nonResourceURLs: sortedOnce(permissions.map(each => ('page' in each ? each.page : ''))), verbs };
	}
	const { group, names } = first;
	const resources = sortedOnce(permissions.map(each => ('page' in each ? '' : each.resource)));
	return { apiGroups: [group], resources, ...(names && { resourceNames: names }), verbs };
}

function sortedOnce(words: readonly string[]): string[] {
	return [...new Set(words)].sort();
}

/** FNV-1a: short and deterministic. */
function fingerprint(text: string): string {
	let hash = 0x811c9dc5;
	for (const byte of new TextEncoder().encode(text)) {
		hash = Math.imul(hash ^ byte, 0x01000193) >>> 0;
	}
	return hash.toString(16).padStart(8, '0');
}
