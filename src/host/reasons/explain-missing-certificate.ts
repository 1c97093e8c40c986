import { isPlain } from '../../base/hosts.ts';
import { goBoolean } from '../../base/formats/go-values.ts';
import { t } from '../../base/localize.ts';
import type { HostComponent } from '../../model/host.ts';
import { locateOn } from '../analysis/locate.ts';
import { placeOfFlag, type Machine } from '../analysis/machine.ts';
import { findOwnMember, listStoredMembers } from '../analysis/own-cluster.ts';
import { byHand, startAgain } from '../analysis/steps.ts';
import { exits } from '../changes/propose/subject.ts';
import { componentFails, type Reason } from './explanation.ts';

/** The flags for listening, with the prefix of the flags for their certificate. Metrics use that for clients. */
const prefixes = { 'listen-peer-urls': 'peer-', 'listen-client-urls': '', 'listen-metrics-urls': '' };

/** etcd does not start with an https URL for which it has neither a certificate nor a key. Lint reports if only one is missing. */
export function explainMissingCertificate(one: HostComponent, machine: Machine): Reason | undefined {
	const { component, flags } = one;
	const lacking = Object.entries(prefixes).filter(([flag, prefix]) => {
		const hasAny = flags[`${prefix}cert-file`] || flags[`${prefix}key-file`] || goBoolean(flags[`${prefix}auto-tls`]);
		return flags[flag]?.includes('https://') && !hasAny;
	});
	const [flag] = lacking[0] ?? [];
	if (component !== 'etcd' || flag === undefined || !exits(one, machine.state)) {
		return undefined;
	}
	const missing = [...new Set(lacking.flatMap(([, prefix]) => [`--${prefix}cert-file`, `--${prefix}key-file`]))];
	const names = missing.join(', ');
	const own = findOwnMember(listStoredMembers(machine.state), machine.state);
	const listed = (flag === 'listen-peer-urls' ? own?.peerUrls : own?.clientUrls) ?? [];
	const wasPlain = listed.length > 0 && listed.every(isPlain);
	const advice = [
		t('Set these flags to the certificate and the key of this member: {0}.', names),
		...(wasPlain ? [t('If you did not mean to turn on TLS, take back the edit of this URL instead.')] : []),
	];
	return {
		...componentFails(),
		title: t('TLS is on without a certificate'),
		layer: 'setup',
		because: t('etcd has an https URL to listen on, but lacks these flags: {0}', names),
		evidence: [
			t('--{0} is {1}.', flag, flags[flag] ?? ''),
			...(wasPlain ? [t('The member list still has {0}, without TLS.', listed.join(', '))] : []),
		],
		location: locateOn(machine, placeOfFlag(one, machine.state, flag)),
		steps: [byHand(machine, advice.join(' ')), ...startAgain(one, machine)],
	};
}
