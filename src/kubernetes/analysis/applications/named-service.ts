import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { nearest } from '../../../base/nearest.ts';
import { covers, coversInDetail, itemsOf, numberOf, textOf, type KubeObject } from '../../../model/kubernetes.ts';
import { lookUp, type Lists } from '../lookup.ts';
import { isPodReady } from '../recovery.ts';
import { inNamespace, podsSelected } from '../selectors.ts';
import { findPortMisses, selectorOf } from './service-match.ts';

/** What an error says about the Service that an application calls. */
export interface NamedService {
	readonly service?: KubeObject;
	readonly needsDns?: boolean;
	/** The address is wrong. Follows "because". */
	readonly mistake?: string;
	readonly hint?: string | undefined;
}

/** A failed lookup in the words of Go, Node.js, BusyBox, curl, Java, nginx and libpq. */
const lookup =
	/(?:\blookup|ENOTFOUND|EAI_AGAIN|bad address|resolve host:?|UnknownHostException:|not found in upstream|translate host name) ['"]?([a-z][a-z\d.-]{0,252})(?=['":]| on |$)/;
const address = /\b([a-z\d][a-z\d.-]{0,252}):(\d{2,5})\b/g;
const hostName = /[a-z\d-]{1,63}(?:\.[a-z\d-]{1,63}){2,4}/g;

/** An error shows which address an application uses. */
export function findNamedService(error: string, namespace: string | undefined, lists: Lists): NamedService {
	const missing = findMissingService(lookup.exec(error)?.[1] ?? '', namespace, lists);
	if (missing) {
		return {
			mistake: t('a container looks up the Service {0}, which does not exist', missing.name),
			hint: missing.similar && t('There is a Service {0}.', missing.similar),
		};
	}
	if (lookup.test(error)) {
		return { needsDns: true };
	}
	for (const [, host = '', port] of /refused|timed? ?out|unreachable|no route/i.test(error)
		? error.matchAll(address)
		: []) {
		const service = findService(host, namespace, lists);
		if (service) {
			const ports = listOtherPorts(service, port ?? '');
			const name = `${service.metadata.namespace}/${service.metadata.name}`;
			return ports.length > 0
				? {
						mistake: t(
							'a container connects to port {0} of the Service {1}, which has only {2}',
							port ?? '',
							name,
							namesOf(ports),
						),
					}
				: { service };
		}
	}
	const service = error
		.match(hostName)
		?.filter(host => isFullServiceName(host) || /^[\d.]+$/.test(host))
		.map(host => findService(host, namespace, lists))
		.find(each => each !== undefined && missesItsPods(each, lists));
	return service ? { service } : {};
}

/** An error can name a Service that works, as for a wrong password. */
function missesItsPods(service: KubeObject, lists: Lists): boolean {
	const selector = selectorOf(service);
	if (selector === undefined || !coversInDetail(lists.pods, service.metadata.namespace)) {
		return false;
	}
	const pods = podsSelected(lists.pods?.objects ?? [], service.metadata.namespace, selector);
	return !pods.some(isPodReady) || findPortMisses(lists, service).length > 0;
}

/** Only names that cannot be outside of the cluster: `cart` and `cart.shop.svc`. */
export function parseHost(
	host: string,
	own: string | undefined,
): { name: string; namespace: string | undefined } | undefined {
	const [name = '', namespace, suffix] = host.split('.');
	const isService = /^[a-z]/.test(name) && name !== 'localhost' && (namespace === undefined || suffix === 'svc');
	return isService ? { name, namespace: namespace ?? own } : undefined;
}

/** `cart.shop.svc`, also with the default domain. Another domain can be that of another cluster. */
export function isFullServiceName(host: string): boolean {
	return /^[a-z][a-z\d-]{0,62}\.[a-z\d-]{1,63}\.svc(?:\.cluster\.local\.?)?$/.test(host);
}

/** The Service of a host name, if the list of its namespace lacks it, and one with a similar name. */
export function findMissingService(
	host: string,
	own: string | undefined,
	lists: Lists,
): { readonly name: string; readonly similar: string | undefined } | undefined {
	const wanted = parseHost(host, own);
	if (!wanted || !covers(lists.services, wanted.namespace) || lookUp(lists, { kind: 'Service', ...wanted })) {
		return undefined;
	}
	const names = inNamespace(lists.services?.objects ?? [], wanted.namespace).map(({ metadata }) => metadata.name);
	return { name: `${wanted.namespace}/${wanted.name}`, similar: nearest(wanted.name, names) };
}

export function findService(host: string, namespace: string | undefined, lists: Lists): KubeObject | undefined {
	const named = parseHost(host, namespace);
	return named
		? lookUp(lists, { kind: 'Service', ...named })
		: lists.services?.objects.find(each => textOf(each, 'spec', 'clusterIP') === host);
}

/** The ports of a Service that lacks this one. Without a cluster IP, clients connect to any port of the pods. */
export function listOtherPorts(service: KubeObject, port: string): string[] {
	const ports = itemsOf(service, 'spec', 'ports').map(each => String(numberOf(each, 'port')));
	return /\d/.test(textOf(service, 'spec', 'clusterIP') ?? '') && !ports.includes(port) ? ports : [];
}

/** A value that is only an address, or a URL without a login. */
export function parseAddress(value: string): { readonly host: string; readonly port: string } | undefined {
	const [, host, port] = /^(?:[a-z:+]{2,20}:\/\/)?([a-z][a-z\d.-]{0,252}):(\d{2,5})(?:\/[^@]*)?$/.exec(value) ?? [];
	return host === undefined || port === undefined ? undefined : { host, port };
}
