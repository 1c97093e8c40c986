import { t } from '../../../base/localize.ts';
import { allNamesOf, namesOf } from '../../../base/name-list.ts';
import { manual, type ManualStep } from '../../../model/action.ts';
import type { Explanation } from '../../../model/cause.ts';
import { diagnoseMembers } from '../../steps/host-steps.ts';
import { nameOf } from '../names.ts';
import { describePeerPorts } from '../peer-reach.ts';
import { stepMember } from '../votes.ts';
import type { RunningMember } from './running-member.ts';

/** Why a member that runs refuses connections. Only its host tells the first two apart. */
type Refusal = 'not-listening' | 'firewall' | 'unknown';

export function classifyRefusal({ host }: RunningMember): Refusal {
	return !host ? 'unknown' : host.isListening ? 'firewall' : 'not-listening';
}

export function explainRefusal(
	refusal: Refusal,
	running: readonly RunningMember[],
): Pick<Explanation<ManualStep>, 'because' | 'evidence' | 'action'> {
	const replies = running.map(({ reply }) => reply);
	const members = replies.map(stepMember);
	const names = namesOf(replies.map(nameOf));
	const evidence = [
		...running.map(describeListeners),
		...describePeerPorts(running.flatMap(({ host, peer }) => (host ? [] : (peer ?? [])))),
	];
	const listen = t(
		'Add the address that clients use to --listen-client-urls (ETCD_LISTEN_CLIENT_URLS), and restart etcd, one member at a time: {0}. Keep the data. Without client certificates or authentication, anyone who reaches that address can read and change it.',
		allNamesOf(replies.map(({ memberName, endpoint }) => (memberName ? `${endpoint} (${memberName})` : endpoint))),
	);
	switch (refusal) {
		case 'not-listening':
			return {
				because: t('etcd runs on {0}, but does not listen at the client URL in use', names),
				evidence,
				action: [manual(listen, { members, effect: 'interrupts' })],
			};
		case 'firewall':
			return {
				because: t('etcd runs and listens on {0}, but connections to its client URL are rejected', names),
				evidence,
				action: [manual(t('Check the firewall in front of {0}.', allNamesOf(replies.map(each => each.endpoint))))],
			};
		case 'unknown':
			return {
				because: t('etcd runs on {0}, but its client URL refuses connections', names),
				evidence,
				action: [
					diagnoseMembers(
						t('Find out whether --listen-client-urls lacks this address, or a firewall rejects it. Keep the data.'),
						members,
					),
				],
			};
	}
}

function describeListeners({ reply, host }: RunningMember): string {
	const addresses = host?.listeners.map(({ address, port }) =>
		address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`,
	);
	return addresses
		? t('{0} refuses connections. etcd on {1} listens at {2}.', reply.endpoint, nameOf(reply), allNamesOf(addresses))
		: t('{0}: {1}', nameOf(reply), reply.silence.message);
}
