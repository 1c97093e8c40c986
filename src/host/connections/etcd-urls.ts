import { t } from '../../base/localize.ts';
import type { Fault } from '../analysis/fault.ts';
import { componentIn, placeOfFlag, type Machine } from '../analysis/machine.ts';
import { byHand, endOldProcess, interruptingEtcd, startAgain } from '../analysis/steps.ts';
import { isClosedHere } from './endpoint-fault.ts';

/** The etcd of this host works, but not at the URLs of the API server. */
export function* compareEtcdUrls(machine: Machine): Generator<Fault> {
	const { name, state } = machine;
	const etcd = componentIn(state, 'etcd');
	const server = componentIn(state, 'kube-apiserver');
	const urls = server?.flags['etcd-servers'];
	const served = etcd?.flags['listen-client-urls'];
	if (!server || urls === undefined || served === undefined || etcd?.health?.outcome !== 'ok') {
		return;
	}
	const fault = {
		message: t('The API server on {0} uses {1}, but etcd listens on {2}.', name, urls, served),
		place: placeOfFlag(server, state, 'etcd-servers'),
		breaks: [server],
		steps: [byHand(machine, t('Set --etcd-servers to one of these URLs: {0}.', served))],
	};
	const used = urls.split(',');
	const listened = served.split(',');
	const isServedOnlyWith = (scheme: string): boolean =>
		etcd.process?.flags['listen-client-urls'] === served &&
		used.every(url => !listened.includes(url) && listened.includes(url.replace(/^\w+/, scheme)));
	if (used.every(url => isClosedHere(url, state))) {
		yield { ...fault, because: t('--etcd-servers is {0}, where nothing is listening', urls) };
	} else if (isServedOnlyWith('https')) {
		yield { ...fault, because: describeSchemes('--etcd-servers', '--listen-client-urls') };
	} else if (isServedOnlyWith('http')) {
		// The side without TLS is the one to change.
		const text = t('Use https:// in --listen-client-urls, with --cert-file and --key-file.');
		const warning = t('etcd must restart for that, so change one node at a time, while the other members work.');
		yield {
			...fault,
			because: describeSchemes('--listen-client-urls', '--etcd-servers'),
			place: placeOfFlag(etcd, state, 'listen-client-urls'),
			steps: [
				interruptingEtcd({ ...byHand(machine, text), warning }),
				...startAgain(etcd, machine),
				...endOldProcess(etcd, machine),
			],
			explains: ['etcd/tls-refused'],
		};
	}
}

function describeSchemes(plain: string, secure: string): string {
	return t('{0} has http://, but {1} has https://', plain, secure);
}
