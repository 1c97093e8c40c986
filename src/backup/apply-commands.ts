import { escapeLine } from '../base/escape.ts';
import { t } from '../base/localize.ts';
import { shellCommand } from '../base/shell/shell-command.ts';
import { fieldOf, textOf } from '../model/kubernetes.ts';
import { applicable } from './applicable.ts';
import { releaseArguments } from './claim-volume.ts';
import { groupKindOf, isOfHelm } from './recreated.ts';
import type { Restored } from './restoration.ts';

/**
 * A sentence and the commands that apply the YAML of these objects. Client-side apply would record fields such as `volumeName`
 * as the user's, and try to remove them at the next apply.
 */
export function applyCommands(objects: readonly Restored[]): string[] {
	if (objects.length === 0) {
		return [];
	}
	const manager = objects.some(({ object }) => isOfHelm(object)) ? 'helm' : 'quorum';
	const apply = shellCommand(['kubectl', 'apply', '--server-side', '--field-manager', manager, '-f', 'FILE']);
	const definitions = objects.filter(({ object }) => object.kind === 'CustomResourceDefinition');
	const names = definitions.map(({ object }) => `crd/${object.metadata.name}`);
	const isTwice = names.length > 0 && objects.some(({ adjustments }) => adjustments.apiVersion !== undefined);
	return [
		isTwice
			? t('Save the YAML as FILE, then run these commands. The first apply fails for custom resources.')
			: t('Save the YAML as FILE, then run:'),
		...objects.flatMap(({ release }) => (release ? [shellCommand(['kubectl', ...releaseArguments(release)])] : [])),
		apply,
		...(isTwice ? [shellCommand(['kubectl', 'wait', '--for=condition=Established', ...names]), apply] : []),
		...objects.flatMap(keepFromHelm),
		...objects.flatMap(repairText),
	];
}

/** Helm removes the fields that only it manages and that its chart does not have. A second manager keeps them. */
function keepFromHelm({ object, adjustments }: Restored): string[] {
	const { apiVersion, kind, metadata } = object;
	const spec = applicable(object, () => false, adjustments)['spec'];
	const kept =
		groupKindOf(object) === 'PersistentVolumeClaim'
			? { volumeName: textOf(spec, 'volumeName'), storageClassName: fieldOf(spec, 'storageClassName') }
			: groupKindOf(object) === 'Job.batch' && { suspend: true };
	if (!kept || !isOfHelm(object)) {
		return [];
	}
	const text = JSON.stringify({
		apiVersion,
		kind,
		metadata: { name: metadata.name, namespace: metadata.namespace },
		spec: kept,
	});
	return [`${shellCommand(['echo', text])} | kubectl apply --server-side --field-manager quorum -f -`];
}

/** The API server reads a server-side apply as YAML, in which U+0085 is a line break and becomes a space. */
function repairText({ object, adjustments }: Restored): string[] {
	const operations = affectedTexts(
		applicable(object, () => false, adjustments),
		'',
	);
	const { name, namespace } = object.metadata;
	const where = namespace === undefined ? [] : ['--namespace', namespace];
	const patch = ['--type=json', '-p', escapeLine(JSON.stringify(operations))];
	return operations.length > 0
		? [shellCommand(['kubectl', 'patch', groupKindOf(object).toLowerCase(), name, ...where, ...patch])]
		: [];
}

function affectedTexts(value: unknown, path: string): object[] {
	if (typeof value === 'string') {
		return value.includes('\u0085') ? [{ op: 'replace', path, value }] : [];
	}
	return Object.entries(Object(value)).flatMap(([key, each]) =>
		affectedTexts(each, `${path}/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`),
	);
}
