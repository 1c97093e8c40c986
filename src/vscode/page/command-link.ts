/** Commands that links of the cluster page may run. */
export const pageCommands = {
	diagnose: 'quorum.diagnoseEtcd',
	checkNodes: 'quorum.checkNodes',
	connect: 'quorum.connectCluster',
	maintain: 'quorum.operateCluster',
	compare: 'quorum.compareReports',
	compareWith: 'quorum.compareWith',
	exportIncident: 'quorum.exportIncident',
	copyRole: 'quorum.copyRole',
	export: 'quorum.exportReport',
	fix: 'quorum.fixFinding',
	undo: 'quorum.undoChanges',
	answerPlan: 'quorum.answerPlan',
	recover: 'quorum.recoverCluster',
	change: 'quorum.changeFiles',
	editNodeFile: 'quorum.editNodeFile',
	editConfiguration: 'quorum.editClusterConfiguration',
	chooseFiles: 'quorum.chooseClusterFiles',
	allowAccess: 'quorum.allowEtcdAccess',
	revokeAccess: 'quorum.revokeEtcdAccess',
	chooseCertificates: 'quorum.chooseEtcdCertificates',
	addConnection: 'quorum.addConnection',
	editConnection: 'quorum.editConnection',
	ignore: 'quorum.ignoreFinding',
	investigate: 'quorum.investigate',
	copy: 'quorum.copyFinding',
	terminal: 'quorum.runInTerminal',
	restore: 'quorum.restoreToCluster',
	restoreObject: 'quorum.restoreObject',
	show: 'quorum.showFinding',
	check: 'quorum.showCheck',
	logs: 'quorum.showLogs',
	previousLogs: 'quorum.showPreviousLogs',
} as const;

/** The second argument of `diagnose` that also reads the hosts which the user has named for the cluster. */
export const withKnownHosts = 'with-known-hosts';

/** The second argument of `editConnection` that asks only for user and password. */
export const onlyLogin = 'login';

/** The third argument of `restore` that lists the objects which the cluster lacks. */
export const missingObjects = 'missing';

export function commandLink(command: string, ...args: readonly unknown[]): string {
	return `command:${command}?${encodeURIComponent(JSON.stringify(args))}`;
}
