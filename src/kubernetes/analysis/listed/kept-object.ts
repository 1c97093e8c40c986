import type { KubeObject } from '../../../model/kubernetes.ts';
import { recordedObject } from '../recorded-values.ts';
import { listedSettingsOf } from './listed-settings.ts';

/** An object as in a recording, but with the known values of the ConfigMaps that configure the cluster itself. */
export function keptObject(object: KubeObject): KubeObject {
	const data = listedSettingsOf(object);
	return { ...recordedObject(object), ...(data && { data }) };
}
