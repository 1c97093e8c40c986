import { locatorOf } from '../../config/parse/locate-in-object.ts';
import { readPlainYaml } from '../../config/parse/yaml/plain-yaml.ts';
import { findFailingCondition, findFailingContainer } from '../../kubernetes/analysis/failing-part.ts';
import { readObject } from '../../kubernetes/client/read-object.ts';
import type { Location } from '../../model/finding.ts';
import type { KubeObject } from '../../model/kubernetes.ts';

/** The place in the YAML of an object that says why it fails; undefined if it does not. `now`: milliseconds since 1970. */
export function locateReason(text: string, now: number): Location | undefined {
	const object = /^status:/m.test(text) ? parseObject(text) : undefined;
	const container = object && findFailingContainer(object, now)?.name;
	const condition = object && findFailingCondition(object)?.type;
	return container === undefined && condition === undefined
		? undefined
		: locatorOf(text)({ subject: { kind: 'cluster' }, data: { container, condition } });
}

function parseObject(text: string): KubeObject | undefined {
	try {
		return readObject(readPlainYaml(text));
	} catch {
		// Removing a secret can leave invalid YAML.
		return undefined;
	}
}
