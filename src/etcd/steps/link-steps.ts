import { hostOf as hostOfUrl, isHttp, isPlain } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { manual, onHost, type Call, type ManualStep, type StepMember } from '../../model/action.ts';
import { hostOf } from './steps.ts';

/** The way from the host of one member to the peer port of another. */
export interface PeerPath {
	readonly from: StepMember;
	readonly to: StepMember;
	readonly peerUrl: string;
}

/** A cluster can report any URL, and a host with a dash would be an option. */
function callIfSafe({ peerUrl }: PeerPath, make: (origin: string) => Call): Call[] {
	return isHttp(peerUrl) && /^[\w:]/.test(hostOfUrl(peerUrl)) ? [make(new URL(peerUrl).origin)] : [];
}

/** `names` are all members whose hosts are concerned. */
export function testSmallRequest(path: PeerPath, names: string): ManualStep {
	const text = isPlain(path.peerUrl)
		? t(
				'Check the routes and the firewalls between the hosts of {0}, for the peer port in both directions. This request from {1} to {2} must get a response.',
				names,
				path.from.name,
				path.to.name,
			)
		: t(
				'Check the routes and the firewalls between the hosts of {0}, for the peer port in both directions. This request from {1} to {2} must get a response or a TLS error.',
				names,
				path.from.name,
				path.to.name,
			);
	const calls = callIfSafe(path, origin => onHost('curl', '-ksS', '--max-time', '5', `${origin}/version`));
	return manual(text, { host: hostOf(path.from), calls });
}

/** With TLS, a request without a client certificate is refused before its payload is sent. */
export function testLargePackets(path: PeerPath): ManualStep {
	const cure = t(
		'If only small ones pass, the MTU of the path is too small, as in a tunnel or an overlay network: lower the MTU of the interface on these hosts, or allow the ICMP message "fragmentation needed".',
	);
	if (isPlain(path.peerUrl)) {
		const script = 'curl -sS --max-time 5 "$0/version?$(printf %012000d 0)"';
		return manual(`${t('Send large packets from {0} to {1}.', path.from.name, path.to.name)} ${cure}`, {
			host: hostOf(path.from),
			calls: callIfSafe(path, origin => onHost('sh', '-c', script, origin)),
		});
	}
	const text = t(
		'Send small and large packets from {0} to {1}. 1472 is the MTU of the interface minus 28.',
		path.from.name,
		path.to.name,
	);
	const ping = (...size: string[]) => callIfSafe(path, url => onHost('ping', '-c', '3', ...size, hostOfUrl(url)));
	return manual(`${text} ${cure}`, { host: hostOf(path.from), calls: [...ping(), ...ping('-M', 'do', '-s', '1472')] });
}

/** `program` is the name of a proxy that was seen. */
export function checkProxy(program?: string): ManualStep {
	return manual(
		program === undefined
			? t(
					'If large packets pass, look for a proxy, load balancer or service mesh in front of the peer ports. It must forward plain TCP: etcd needs streams that are not buffered, and no limit on the duration or size of a request.',
				)
			: t(
					'Make the proxy "{0}" in front of the peer ports forward plain TCP, or bypass it: etcd needs streams that are not buffered, and no limit on the duration or size of a request.',
					program,
				),
	);
}

export function checkThroughput({ from, to }: PeerPath): ManualStep {
	const text = t(
		'Check the connections from {0} to {1}: many retransmissions (retrans) show packet loss, and a full Send-Q without them shows too little bandwidth.',
		from.name,
		to.name,
	);
	return manual(text, { host: hostOf(from), calls: [onHost('ss', '--tcp', '--info', '--numeric')] });
}

/** For the first step of a fault in which the members are sound. */
export function warnOfRecovery(): string {
	return t(
		'Do not replace a member, and do not restore a snapshot. Once the fault is fixed, the members reconnect by themselves.',
	);
}
