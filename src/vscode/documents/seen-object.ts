import { t } from '../../base/localize.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import { yamlText } from '../../base/yaml-text.ts';
import type { KubeObject } from '../../model/kubernetes.ts';

/** An object from the facts of a run. Like the current object, it has one line of comment, so both have the same lines. */
export function seenObjectText(object: KubeObject, time: string): string {
	const comment = t(
		'Last known state, from the diagnosis of {0}. It can have changed, and some values are omitted.',
		time,
	);
	const { lastChange: _lastChange, ...metadata } = object.metadata;
	return `# ${comment}\n${withoutSecretsIn(yamlText({ ...object, metadata }))}`;
}
