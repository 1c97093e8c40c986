import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { Step } from '../../model/action.ts';
import { certificateSymptoms } from '../analysis/certificates.ts';
import { hostCheck, type Fault } from '../analysis/fault.ts';
import { placeOfFlag } from '../analysis/machine.ts';
import {
	findLastChange,
	isInConflict,
	isOfOneCluster,
	readHolder,
	sharedKeys,
	type KeyHolder,
	type SharedKey,
} from '../analysis/shared-keys.ts';
import { byHand, run } from '../analysis/steps.ts';

/** The times of files and processes have whole seconds. */
const roundingMs = 2000;

/**
 * All control plane nodes need the same CAs, service account key and encryption keys. If one has others, requests fail only when
 * the load balancer picks that node, for example with 401 for service account tokens.
 */
export default hostCheck({
	id: 'host/shared-key-differs',
	title: 'Shared key or CA differs between control plane nodes',
	remedy: 'Back up the files on each node. Then give all nodes the same keys, and remove no encryption key.',
	severity: 'error',
	layer: 'setup',
	reads: ['certificates', 'files'],
	*faults(machine, _params, all) {
		for (const key of sharedKeys) {
			const holders = all.filter(each => isOfOneCluster(machine, each)).flatMap(each => readHolder(key, each) ?? []);
			const findRivals = (one: KeyHolder): KeyHolder[] => holders.filter(other => isInConflict(one, other));
			// The one with the most conflicts, and of those, the one whose files are newest.
			const [odd] = holders.toSorted(
				(a, b) => findRivals(b).length - findRivals(a).length || findLastChange(b) - findLastChange(a),
			);
			if (odd?.machine === machine && findRivals(odd).length > 0) {
				const others = findRivals(odd).filter(each => each !== odd);
				const isOutvoted = others.length > 1 && others.every(each => findRivals(each).length === 1);
				yield describe(key, odd, others, isOutvoted);
			}
		}
	},
});

function describe(key: SharedKey, odd: KeyHolder, others: readonly KeyHolder[], isOutvoted: boolean): Fault {
	const { machine, component, flag, files } = odd;
	const peers = namesOf(others.map(each => each.machine.name));
	const paths = namesOf(files.map(({ path }) => path));
	const { because, effect } = describeConflict(key, paths, machine.name, peers);
	const fault = { message: t('{0}: {1}.', machine.name, because), place: placeOfFlag(component, machine.state, flag) };
	// These keys are read only at the start.
	if (odd.uses !== undefined && findLastChange(odd) > (component.process?.startedAt ?? Infinity) + roundingMs) {
		const message = t('{0} The API server there started before the last change of these files.', fault.message);
		return { ...fault, message, severity: 'warning' };
	}
	const steps = key === 'encryption' ? joinKeys(odd) : copyKeys(key, odd, isOutvoted ? peers : undefined);
	if (odd.uses !== undefined) {
		return {
			...fault,
			because,
			effect,
			steps,
			explains: key === 'encryption' ? ['kubernetes/objects-undecodable', 'kubernetes/api-server-not-ready'] : [],
		};
	}
	const breaks =
		key === 'etcd-ca'
			? [component]
			: machine.state.components.filter(({ flags }) => key === 'ca' && 'kubeconfig' in flags);
	return { ...fault, because, effect, steps, breaks, explains: ['host/certificate-unusable', ...certificateSymptoms] };
}

function describeConflict(
	key: SharedKey,
	paths: string,
	node: string,
	peers: string,
): { because: string; effect: string } {
	switch (key) {
		case 'service-account':
			return {
				effect: t('Requests with service account tokens can fail with 401'),
				because:
					peers === ''
						? t('the service account keys {0} on {1} are not a pair', paths, node)
						: t('the service account key in {0} on {1} differs from that on {2}', paths, node, peers),
			};
		case 'encryption':
			return {
				effect: t('Reads of encrypted objects can fail'),
				because: t('the API server on {0} has other encryption keys than that on {1}', node, peers),
			};
		default:
			return {
				effect: t('Connections to and from {0} can fail', node),
				because: t('the CA in {0} on {1} differs from that on {2}', paths, node, peers),
			};
	}
}

/** `majority` are the nodes that agree, if they are more than one. */
function copyKeys(key: SharedKey, { machine, component, files }: KeyHolder, majority: string | undefined): Step[] {
	const backup = `/etc/kubernetes/backup-${machine.state.now}`;
	const paths = files.map(({ path }) => path);
	const folders = [...new Set(paths.map(path => path.replace(/\/[^/]*$/, '')))].filter(
		folder => /\/(?:pki|ssl|etcd)$/.test(folder) && !folder.startsWith('/var/'),
	);
	const what = key === 'service-account' ? namesOf(paths) : t('{0} and its key', namesOf(paths));
	const backUp = run(
		machine,
		t('Back up the keys.'),
		['mkdir', '-m', '700', '-p', backup],
		['cp', '-a', '-n', ...(folders.length > 0 ? folders : paths), backup],
	);
	return [
		{ ...backUp, intent: { to: 'follow-recipe' } },
		byHand(
			machine,
			majority === undefined
				? t(
						'Find out from a backup which node has the original {0}. Copy these files to the nodes that have others, after a backup there. Do not create new ones.',
						what,
					)
				: t(
						'Unless you are replacing them on purpose, copy {0} from one of {1} to this node. Do not create new ones.',
						what,
						majority,
					),
		),
		...(key === 'service-account'
			? []
			: [
					byHand(
						machine,
						t('Issue the certificates that the other CA has signed again, for example with `kubeadm certs renew all`.'),
					),
				]),
		byHand(
			machine,
			t(
				'Where you have replaced files, restart {0}, on one node at a time.',
				namesOf(
					key === 'etcd-ca' ? [component.component, 'kube-apiserver'] : ['kube-apiserver', 'kube-controller-manager'],
				),
			),
		),
		...(key === 'service-account'
			? [byHand(machine, t('Create the pods again that still get 401: their tokens were signed with the other key.'))]
			: []),
	];
}

/** Objects can have been written with each of the keys. */
function joinKeys({ machine }: KeyHolder): Step[] {
	return [
		byHand(
			machine,
			t(
				'Back up the encryption configuration of each control plane node. Do not overwrite one with another: objects that were written with a lost key cannot be read again.',
			),
		),
		byHand(
			machine,
			t(
				'Give all API servers one configuration that has the keys and providers of all, each key with its present name, and `identity` last.',
			),
		),
		byHand(machine, t('Restart kube-apiserver on one node at a time, and wait until it is ready.')),
	];
}
