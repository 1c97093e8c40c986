import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import type { FailedReply } from '../../../model/reply.ts';
import { nameOf } from '../names.ts';
import { describePeerPorts, type PeerFacts } from '../peer-reach.ts';
import { isPortClosed } from '../quorum.ts';

/** A closed port means that the process has ended; an open one without a response, that it hangs or waits. */
export function isStopped(down: readonly FailedReply[]): boolean {
	return down.every(isPortClosed);
}

export function isUnresolved(down: readonly FailedReply[]): boolean {
	return down.every(({ silence }) => silence.stage === 'dns');
}

export function isHanging(down: readonly FailedReply[]): boolean {
	return down.every(({ silence }) => silence.stage === 'deadline');
}

export function titleDown(down: readonly FailedReply[]): string {
	const names = namesOf(down.map(nameOf));
	if (isStopped(down)) {
		return down.length === 1 ? t('Member {0} is not running', names) : t('Members {0} are not running', names);
	}
	return down.length === 1 ? t('Member {0} is not responding', names) : t('Members {0} are not responding', names);
}

export function describeAllDown(down: readonly FailedReply[], storedVoters: number, areAll: boolean): string {
	if (storedVoters === down.length) {
		return t('quorum is lost: none of the {0} voters is responding', storedVoters);
	}
	return isStopped(down)
		? t('etcd is not running at any of the {0} endpoints', down.length)
		: isHanging(down)
			? areAll
				? t('all {0} members accept connections, but are not responding', down.length)
				: t('the {0} queried endpoints accept connections, but are not responding', down.length)
			: t('none of the {0} endpoints is reachable', down.length);
}

export function describeSomeDown(down: readonly FailedReply[], isAbsent: boolean): string {
	const names = namesOf(down.map(nameOf));
	if (isUnresolved(down)) {
		if (!isAbsent) {
			return t('the host name of {0} cannot be resolved', names);
		}
		return down.length === 1
			? t('{0} is missing from the cluster', names)
			: t('{0} are missing from the cluster', names);
	}
	if (isStopped(down) && down.every(({ memberName }) => !memberName)) {
		return t('etcd is not running at {0}', names);
	}
	return describeNotRunning(down);
}

export function describeNotRunning(down: readonly FailedReply[]): string {
	const names = namesOf(down.map(nameOf));
	if (isStopped(down)) {
		return down.length === 1 ? t('{0} is not running', names) : t('{0} are not running', names);
	}
	return down.length === 1 ? t('{0} is not responding', names) : t('{0} are not responding', names);
}

/** Without a member list, it is not known whether these members hang or wait. */
export function describeUnlisted(hanging: readonly FailedReply[], { peerConnections = [] }: PeerFacts): string[] {
	const behavior = t(
		'etcd accepts connections without responding while it waits for quorum after a start, or if it is frozen.',
	);
	return hanging.length > 0 ? [behavior, ...describePeerPorts(peerConnections)] : [];
}
