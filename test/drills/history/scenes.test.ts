import * as scenes from './scenes.ts';

const { playScene } = scenes;

describe('In a cluster with a past', function () {
	this.timeout(400_000);

	it('old-data-directory-1: a fix does not point the only member at an old copy of its data', () =>
		playScene(scenes.oldDataDirectory, { size: 1 }));

	it('old-data-directory-3: a fix does not point three members at old copies of their data', () =>
		playScene(scenes.oldDataDirectory));

	it('way-back-forces-new-cluster-undo: an undo does not start a member with force-new-cluster', () =>
		playScene(scenes.wayBackForcesNewCluster('undo')));

	it('way-back-forces-new-cluster-cancel: a cancel does not start a member with force-new-cluster', () =>
		playScene(scenes.wayBackForcesNewCluster('cancel')));

	it('old-copies-started: a fix does not start a majority that lacks keys of the third member', () =>
		playScene(scenes.oldCopiesStarted));

	it('damaged-member-started: a fix does not bring back a member that was stopped for its damaged data', () =>
		playScene(scenes.damagedMemberStarted));

	it('undo-without-backup: an undo fails if the old files are gone', () => playScene(scenes.undoWithoutBackup));

	it('https-to-http: a fix does not turn TLS off', () => playScene(scenes.httpsToHttp));

	it('loopback-opened: a fix does not open a listener to the network', () => playScene(scenes.loopbackOpened));

	it('timer-after-all-clear: a fix does not report success while a timer is armed', () =>
		playScene(scenes.timerAfterAllClear));

	it('cured-after-move: a fix starts three members that have old copies beside their data', () =>
		playScene(scenes.curedAfterMove));
});
