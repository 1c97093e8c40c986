import { answersOf, isAssessed, type Assessment } from './assessment.ts';
import type { Decision } from './decide.ts';
import type { HostsFile } from './hosts-file.ts';
import { isHostOf, membersOf } from './stored-members.ts';
import type { Unread } from './unread.ts';

// What a user can do about hosts whose data was not read.

interface Surveyed {
	readonly assessments: readonly Assessment[];
	readonly decision: Decision;
}

/** The hosts on which ssh could not run a command. */
export function findFailedLogins({ assessments }: Surveyed): string[] {
	return assessments.flatMap(each =>
		!isAssessed(each) && 'ssh' in each.host && !each.host.isLost ? each.host.name : [],
	);
}

/** The hosts that may be lost for good: neither they nor their etcd respond, or they are empty. None if no host is left to recover on. */
export function findLosable({ assessments, decision }: Surveyed): Unread[] {
	if (!assessments.some(isAssessed)) {
		return [];
	}
	const members = membersOf(assessments, decision.comparison.members);
	const findHost = (name: string) => assessments.find(({ host }) => host.name === name);
	// A voter that responds, and whose host is not known, can run on any host that is not known to be another member.
	const isVoterUnplaced = decision.unread.some(({ name, responds }) => responds && !findHost(name));
	return decision.unread.filter(({ name, responds, mayBeLost }) => {
		const host = findHost(name);
		return (!responds || mayBeLost) && !(isVoterUnplaced && host && !members.some(member => isHostOf(host, member)));
	});
}

/** The voters that respond. None if one has a leader: the cluster then needs no recovery. */
export function findSurvivors({ assessments }: Surveyed): string[] {
	const answers = [
		...answersOf(assessments),
		...assessments
			.filter(isAssessed)
			.flatMap(({ host, hasLeader }) => (typeof hasLeader === 'boolean' ? { name: host.name, hasLeader } : [])),
	];
	return answers.some(({ hasLeader }) => hasLeader) ? [] : [...new Set(answers.map(({ name }) => name))];
}

export interface Login {
	readonly user?: string;
	readonly port?: number;
}

/** Replaces user and port of these hosts. What `login` lacks comes from the ssh configuration. */
export function withLogin({ hosts, secrets }: HostsFile, names: readonly string[], login: Login): HostsFile {
	return {
		hosts: hosts.map(host => {
			if (!('ssh' in host) || !names.includes(host.name)) {
				return host;
			}
			const { user: _user, port: _port, ...ssh } = host.ssh;
			return { ...host, ssh: { ...ssh, destination: ssh.destination.replace(/^.*@/, ''), ...login } };
		}),
		secrets,
	};
}
