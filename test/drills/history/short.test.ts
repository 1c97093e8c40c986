import * as scenes from './scenes.ts';

const { playScene } = scenes;

// `scenes.test.ts` has all scenes, with variables and without TLS.
describe('In a cluster with a short past', function () {
	this.timeout(400_000);

	it('a fix does not point the only member at an old copy of its data', () =>
		playScene(scenes.oldDataDirectory, { size: 1, style: 'file', hasTls: true }));

	it('a fix does not start a majority that lacks keys of the third member', () =>
		playScene(scenes.oldCopiesStarted, { style: 'flags', hasTls: true }));

	it('an undo does not start a member with force-new-cluster', () =>
		playScene(scenes.wayBackForcesNewCluster('undo'), { style: 'flags' }));

	it('a fix starts the only member if an old copy is beside its data', () =>
		playScene(scenes.curedAfterMove, { size: 1, style: 'file' }));
});
