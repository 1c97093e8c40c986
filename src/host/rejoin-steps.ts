import { t } from '../base/localize.ts';
import { allNamesOf } from '../base/name-list.ts';
import { dataDirWords } from '../etcd/steps/member-folders.ts';
import { stampOf } from '../etcd/steps/steps.ts';
import { kubectl, manual, onHost, type ManualStep, type Step } from '../model/action.ts';
import { inspectData } from '../procedures/host-commands.ts';
import type { Installation } from '../procedures/installation.ts';
import { addMember } from '../procedures/replace-member.ts';
import { isManaged } from '../procedures/vendor.ts';

/** A host that had a member of etcd, and is not in the member list any more. */
export interface FormerHost {
	readonly name: string;
	/** On the host; missing if it is not known. */
	readonly dataDir?: string | undefined;
}

/** Brings hosts back without their old data. `memberHost` has a member of the present cluster. */
export function rejoinHostSteps(
	hosts: readonly FormerHost[],
	installation: Installation,
	memberHost: string,
	now: number,
): Step[] {
	const names = allNamesOf(hosts.map(({ name }) => name));
	const keepOff = manual(t('Do not start etcd, or the kubelet that runs it, with the old data of {0}.', names), {
		warning:
			hosts.length > 1
				? t(
						'Together they can have a quorum of the old cluster, and accept writes. Switch on one host at a time, and move its data aside before the next.',
					)
				: undefined,
	});
	if (installation.kind === 'kubeadm') {
		return [keepOff, ...hosts.flatMap(host => resetNode(host, now)), ...joinNodes(hosts, memberHost)];
	}
	return [keepOff, ...hosts.flatMap(host => addAgain(host, installation, now))];
}

function compareText(name: string): string {
	return t(
		'Continue only if the cluster has all data of {0} that you need. Otherwise change nothing, and compare all hosts with `quorum recover assess --hosts hosts.json`.',
		name,
	);
}

/** The reset empties the data directory, so the old data goes to a folder outside it. */
function resetNode({ name, dataDir }: FormerHost, now: number): Step[] {
	const { path, hint } = dataDirWords(name, dataDir);
	const aside = `/var/lib/etcd-member-${stampOf(now)}`;
	return [
		manual(
			`${t('If {0} is back, stop its kubelet and its control plane, and read its data.', name)}${hint} ${compareText(name)}`,
			{
				host: name,
				calls: [
					onHost('systemctl', 'stop', 'kubelet'),
					onHost('pkill', '-x', 'etcd|kube-apiserver'),
					onHost('quorum', 'inspect', path('')),
				],
			},
		),
		manual(t('Move the data of {0} aside, if it has any, and reset the node.', name), {
			warning: t('`kubeadm reset` deletes the certificates, the manifests and the rest of the data directory.'),
			host: name,
			calls: [onHost('sh', '-c', 'mv "$1" "$2" && kubeadm reset', 'sh', path('/member'), aside)],
			discardsData: true,
		}),
	];
}

/** kubeadm finds the members by the pods of etcd, so the old nodes are deleted first. */
export function joinNodes(hosts: readonly FormerHost[], memberHost: string): ManualStep[] {
	const names = hosts.map(({ name }) => name);
	const key = 'key=$(kubeadm init phase upload-certs --upload-certs | tail -n 1)';
	return [
		manual(t('Delete the old Node objects. For a host that is gone for good, this is the only step.'), {
			calls: [kubectl('delete', 'node', '--', ...names)],
			intent: { to: 'follow-recipe' },
		}),
		manual(t('Print the command that joins a control plane node.'), {
			host: memberHost,
			calls: [onHost('sh', '-c', `${key} && kubeadm token create --print-join-command --certificate-key "$key"`)],
		}),
		manual(t('Run the printed `kubeadm join` on {0}, one node at a time.', allNamesOf(names))),
	];
}

function addAgain({ name, dataDir }: FormerHost, installation: Installation, now: number): Step[] {
	if (isManaged(installation)) {
		const target = { component: 'etcd', name, host: name };
		const text = t('If {0} is back, read its data. Continue only if the cluster has all of it that you need.', name);
		return [...inspectData(installation, target, text), ...addMember(installation, target, stampOf(now))];
	}
	const { path, hint } = dataDirWords(name, dataDir);
	const stop = manual(`${t('If {0} is back, stop its etcd, and read its data.', name)}${hint} ${compareText(name)}`, {
		host: name,
		calls: [onHost('quorum', 'inspect', path(''))],
	});
	return [
		stop,
		manual(t('Move the data of {0} aside, and also its --wal-dir if it has one. Do not delete it.', name), {
			host: name,
			calls: [onHost('mv', path('/member'), path(`/member-${stampOf(now)}`))],
			discardsData: true,
		}),
		manual(t('Add {0} again with `quorum member add NAME PEER-URL`. The plan tells you how to start it.', name)),
	];
}
