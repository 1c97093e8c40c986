import assert from 'node:assert/strict';
import { setFrontEnd } from '../../../src/base/front-end.ts';
import { decide } from '../../../src/operations/recovery/decide.ts';
import { surveyPage } from '../../../src/operations/recovery/survey-page.ts';
import {
	findFailedLogins,
	findLosable,
	findSurvivors,
	withLogin,
} from '../../../src/operations/recovery/unread-options.ts';
import { hostsAt } from '../../../src/operations/run/recover/recover.ts';
import { memberOf } from '../../support/cluster-state.ts';
import { databaseOf, diskOf, logOf } from '../../support/disks.ts';

const members = [0, 1, 2].map(index => memberOf(index));
const [first, second, third] = members.map(({ name }) => name);
const confState = { voters: members.map(({ id }) => id), learners: [] };
const hostOf = name => ({ name, ssh: { name, destination: name, sudo: false } });
const answerOf = (index, hasLeader = false) => ({
	name: members[index].name,
	url: members[index].clientUrls[0],
	from: 'here',
	hasLeader,
});
const unread = (name, more = {}) => ({ host: hostOf(name), unreachable: `ssh to ${name} timed out`, ...more });
const read = (more = {}) => ({
	host: hostOf(first),
	certificates: [],
	disk: diskOf(0, { memberId: members[0].id, database: databaseOf({ members, confState }), log: logOf({ confState }) }),
	...more,
});
const surveyOf = (...assessments) => ({
	assessments,
	decision: decide(assessments),
	snapshots: [],
	foreignSnapshots: [],
});
const losable = (...assessments) => findLosable(surveyOf(...assessments)).map(({ name }) => name);

describe('Hosts that a recovery could not read', () => {
	afterEach(() => setFrontEnd('commandLine'));

	it('can be declared lost only if neither they nor their etcd respond', () => {
		assert.deepEqual(losable(read(), unread(second), unread(third)), [second, third]);
		assert.deepEqual(losable(read(), unread(second, { responds: true }), unread(third)), [third]);
		assert.deepEqual(losable(read({ answers: [answerOf(1)] }), unread(second), unread(third)), [third]);
	});

	it('cannot be declared lost while a member that responds may run on them', () => {
		assert.deepEqual(losable(read({ answers: [answerOf(1)] }), unread('alias'), unread(third)), [third]);
	});

	it('cannot be declared lost if no host was read', () => {
		assert.deepEqual(losable(unread(first), unread(second), unread(third)), []);
	});

	it('have manual steps for a member that responds, unless one has a leader', () => {
		const survivor = unread(first, { answers: [answerOf(0)] });
		assert.deepEqual(findSurvivors(surveyOf(survivor, unread(second))), [first]);
		const led = surveyOf(survivor, unread(second, { answers: [answerOf(1, true)] }));
		assert.deepEqual(findSurvivors(led), []);
		assert.equal(led.decision.ways[0].kind, 'none-needed');
	});

	it('get another login, and the others keep theirs', () => {
		const failed = findFailedLogins(surveyOf(read(), unread(second)));
		const { hosts } = withLogin(hostsAt([first, second], 'prod'), failed, { user: 'ubuntu', port: 2222 });
		assert.deepEqual(
			hosts.map(({ ssh }) => [ssh.destination, ssh.user, ssh.port]),
			[
				[first, undefined, undefined],
				[second, 'ubuntu', 2222],
			],
		);
	});

	it('have their error once on the page of the editor, without words of the command line', () => {
		setFrontEnd('editor');
		for (const seen of [surveyOf(unread(first), unread(second)), surveyOf(read(), unread(second))]) {
			const page = surveyPage(seen);
			assert.equal(page.split(`ssh to ${second} timed out`).length, 2, page);
			assert.match(page, /is not known, and a recovery could discard it/);
			assert.doesNotMatch(page, /--lost|hosts file/);
		}
	});
});
