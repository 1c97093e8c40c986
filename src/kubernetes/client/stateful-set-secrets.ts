import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { itemsOf, textOf, type Json } from '../../model/kubernetes.ts';
import type { Access } from '../../net/access.ts';
import { mountOf, type SetPod } from '../analysis/etcd/etcd-stateful-sets.ts';
import type { ApiClient } from './api-client.ts';
import { secretFields } from './secret-fields.ts';

interface SecretKey {
	readonly name: string;
	readonly key: string;
}

type Credential = 'ca' | 'cert' | 'key' | 'password';

/** Where the pod gets its certificates and the password of root from. Reads no Secret. */
export function secretKeysOf(pod: SetPod): Map<Credential, SecretKey> {
	const variable = itemsOf(pod.spec, 'env').find(each => textOf(each, 'name') === 'ETCD_ROOT_PASSWORD');
	const [name, key] = ['name', 'key'].map(field => textOf(variable, 'valueFrom', 'secretKeyRef', field));
	const { ca, cert, key: keyFile } = pod.certificates ?? {};
	const found: readonly (readonly [Credential, SecretKey | undefined])[] = [
		['ca', secretKeyAt(pod, ca)],
		['cert', secretKeyAt(pod, cert)],
		['key', secretKeyAt(pod, keyFile)],
		['password', name && key ? { name, key } : secretKeyAt(pod, pod.flags['root-password-file'])],
	];
	return new Map(found.flatMap(([credential, place]) => (place ? [[credential, place] as const] : [])));
}

export function secretNamesOf(pod: SetPod): string[] {
	return [...new Set([...secretKeysOf(pod).values()].map(({ name }) => name))];
}

/** The key of a Secret that is mounted as this file. */
function secretKeyAt(pod: SetPod, path: string | undefined): SecretKey | undefined {
	const found = path === undefined ? undefined : mountOf(pod, path);
	if (path === undefined || !found) {
		return undefined;
	}
	const file = [textOf(found.mount, 'subPath'), path.slice(found.folder.length + 1)].filter(Boolean).join('/');
	const sources: readonly (Json | undefined)[] = [found.volume, ...itemsOf(found.volume, 'projected', 'sources')];
	const keys = sources.flatMap(source => {
		const name = textOf(source, 'secret', 'secretName') ?? textOf(source, 'secret', 'name');
		const items = itemsOf(source, 'secret', 'items');
		const key =
			items.length === 0
				? file
				: textOf(
						items.find(item => textOf(item, 'path') === file),
						'key',
					);
		return name === undefined || key === undefined ? [] : [{ place: { name, key }, isListed: items.length > 0 }];
	});
	return (keys.find(({ isListed }) => isListed) ?? keys[0])?.place;
}

/** Only if the user asked for it. The values are used to connect, and never shown or stored. */
export async function readPodSecrets(client: ApiClient, pod: SetPod, signal: AbortSignal): Promise<Access> {
	const keys = secretKeysOf(pod);
	if (keys.size === 0) {
		throw new ExpectedError(t('Pod {0} gets no certificate and no root password from a Secret.', pod.name));
	}
	const [ca, cert, key, password] = await Promise.all(
		(['ca', 'cert', 'key', 'password'] as const).map(async credential => {
			const place = keys.get(credential);
			return (
				place && (await secretFields(client, { namespace: pod.namespace, name: place.name }, [place.key], signal))[0]
			);
		}),
	);
	return {
		...(ca && { ca }),
		...(cert && key && { cert, key }),
		...(password && { user: 'root', password: password.toString('utf8').replace(/\r?\n$/, '') }),
	};
}
