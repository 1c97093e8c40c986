import { ThemeIcon } from 'vscode';
import { isNode } from '../../app/objects/find-pods.ts';
import type { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { PermissionError } from '../../model/permission.ts';
import type { App } from '../app.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { kubeletLogCommand, logCommands } from '../members/host-commands.ts';
import { copyStep, offerSteps, openFileStep, type Step } from '../members/offer-steps.ts';
import { formatQuery, nameTarget, type Target } from './target.ts';
import { listHostNames } from './host-logs.ts';
import { createCommandStep, createRoleStep } from './next-steps.ts';
import { lacksSsh } from '../../procedures/find-place.ts';

export interface LogFailure {
	/** One for each way that was tried. */
	readonly errors: readonly ExpectedError[];
	readonly previous: boolean;
	/** Asks for a pod of the node, and shows its log. */
	showPodLogs(): Promise<unknown>;
}

/** Says why a log cannot be shown, and offers the other ways to it. */
export function offerLogSteps(app: App, cluster: Cluster, target: Target, failure: LogFailure): Promise<void> {
	const { errors, previous } = failure;
	const args = JSON.parse(formatQuery(target)) as readonly unknown[];
	const [host = ''] = listHostNames(app, target);
	const reasons = errors.map(({ message }) => message).join(' ');
	const again = createCommandStep(
		t('Try Again'),
		'refresh',
		previous ? 'quorum.showPreviousLogs' : 'quorum.showLogs',
		...args,
	);
	const checkNodes = {
		...createCommandStep(t('Check the Nodes…'), 'vm', 'quorum.checkNodes', cluster.key),
		detail: t('Enter the SSH host for {0} once. "Show Logs" then reads the log over SSH.', host),
	};
	const own: Step[] = target.member
		? [
				...(cluster.access.kind === 'report' ? [] : [checkNodes]),
				...logCommands().map(command => copyStep(command, host)),
				openFileStep(t('Open Log File…'), t('Quorum marks the lines that show a problem.')),
			]
		: isNode(target.object)
			? [
					...(lacksSsh(app.clusters.stateOf(cluster.key).facts) ? [] : [checkNodes]),
					{ label: t('Show Logs of Its Pods…'), iconPath: new ThemeIcon('output'), take: failure.showPodLogs },
					copyStep(kubeletLogCommand(), host),
				]
			: [
					...(previous ? [createCommandStep(t('Show Logs'), 'output', 'quorum.showLogs', ...args)] : []),
					createCommandStep(t('Show Events'), 'history', 'quorum.showEvents', ...args),
				];
	return offerSteps(
		t('Logs of {0}', nameTarget(target)),
		reasons || t('etcd does not serve its log. Read it on {0}.', host),
		[
			...errors.filter(error => error instanceof PermissionError).map(error => createRoleStep(app, cluster, error)),
			...own,
			// The box above cuts a long reason off, and a detail has a tooltip.
			...(errors.length > 0 ? [{ ...again, detail: reasons }] : []),
		],
	);
}
