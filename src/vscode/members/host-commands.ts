import type { Facts } from '../../model/facts.ts';
import { knownMembers, type MemberSummary } from '../../model/members.ts';
import { t } from '../../base/localize.ts';
import { shellCommand } from '../../base/shell/shell-command.ts';

export interface HostCommand {
	/** How etcd must be managed for the command to work. */
	readonly label: string;
	readonly command: string;
}

/** The host of the peer URL: an endpoint can be a tunnel or a load balancer. */
export function hostOfMember({ id, name, endpoint }: MemberSummary, { memberLists = [] }: Partial<Facts>): string {
	const url = knownMembers({ memberLists }).find(each => each.id === id)?.peerUrls[0] ?? endpoint;
	return URL.parse(url)?.hostname || name;
}

/** Commands that print the log of etcd on its host. */
export function logCommands(): HostCommand[] {
	const find = shellCommand(['crictl', 'ps', '--all', '--latest', '--quiet', '--name=^etcd$']);
	return [
		{ label: t('Copy Command for a Static Pod'), command: `crictl logs --tail=1000 "$(${find})"` },
		{
			label: t('Copy Command for systemd'),
			command: shellCommand(['journalctl', '--unit=etcd', '--lines=1000', '--no-pager']),
		},
	];
}

export function kubeletLogCommand(): HostCommand {
	return {
		label: t('Copy Command for systemd'),
		command: shellCommand(['journalctl', '--unit=kubelet', '--lines=1000', '--no-pager']),
	};
}

/** Commands that print the configuration of etcd on its host. */
export function manifestCommands(): HostCommand[] {
	return [
		{ label: t('Copy Command for a Static Pod'), command: 'cat /etc/kubernetes/manifests/etcd.yaml' },
		{ label: t('Copy Command for systemd'), command: 'systemctl cat etcd' },
	];
}
