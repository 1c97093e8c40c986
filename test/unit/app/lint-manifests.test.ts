import assert from 'node:assert/strict';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { ownFilesIn } from '../../../src/app/own-files.ts';
import { parseFiles, specsOf } from '../../../src/config/parse/index.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { explain } from '../../../src/engine/explain.ts';
import { identify } from '../../../src/model/members.ts';
import { parseRecording } from '../../../src/report/recording.ts';
import { each, except, factsOf, now, silent, statusOf } from '../../support/facts.ts';
import { readScenario } from '../../support/recordings.ts';
import { etcdPod } from '../config/parse/sample.ts';

function explainWith(files, { facts, gaps = {}, takenAt = now }) {
	const set = parseFiles(Object.entries(files).map(([path, text]) => ({ path, text })));
	const options = { settings: defaultSettings, only: [], ownFiles: ownFilesIn(set, () => () => true) };
	return explain(
		judgeRun({ facts: { ...facts, manifests: specsOf(set) }, gaps }, { name: '' }, options, takenAt).report,
	);
}

/** The manifest of m2 has an unknown flag. */
const files = { 'a/etcd.yaml': etcdPod('--name=m0'), 'b/etcd.yaml': etcdPod('--name=m2', '--quota-backend-byte=1') };
const healthy = each(index => statusOf(index));

/** The manifests of a scenario of the lab, with a change in one of them. */
function manifestsOf(scenario, changed = '', from = '', to = '') {
	const manifests = Object.entries(readScenario(scenario)).filter(([path]) => path.endsWith('.yaml'));
	return Object.fromEntries(
		manifests.map(([path, text]) => [path, changed && path.match(changed) ? text.replace(from, to) : text]),
	);
}

const recordingOf = scenario => parseRecording(readScenario(scenario)['recording.json']);
const unreachableIn = ({ findings }) =>
	findings.filter(({ check }) => check === 'etcd/member-unreachable').map(({ subject }) => subject.name);

describe('Manifests in a diagnosis', () => {
	it('explain a member that is down by an error in its file', () => {
		const { causes } = explainWith(files, { facts: identify(factsOf({ statuses: except(healthy, 2, silent(2)) })) });
		assert.equal(causes[0].because, 'etcd on m2 cannot start: etcd has no flag "quota-backend-byte"');
		assert.deepEqual(unreachableIn(causes[0]), ['m2']);
	});

	it('explain a member that is down by a file that is not valid YAML', () => {
		const broken = manifestsOf('kubelet-stopped', 'cp2/.*etcd', /^ +(?=image:)/m, '\t');
		const { causes } = explainWith(broken, recordingOf('majority-stopped'));
		const refused = causes.find(({ cause }) => cause === 'config/manifest-refused');
		assert.match(refused.because, /^etcd on cp2 cannot start: Invalid YAML/);
		assert.deepEqual(unreachableIn(refused), ['cp2']);
	});

	it('do not explain anything by a file that is not valid YAML while its component runs', () => {
		for (const name of ['etcd', 'kube-apiserver', 'kube-scheduler']) {
			const broken = manifestsOf('etcd-flag', `cp1/.*${name}`, /^ +(?=image:)/m, '\t');
			const { causes, risks } = explainWith(broken, recordingOf('etcd-flag'));
			assert.equal(causes.length, 1);
			assert.match(causes[0].because, /^etcd on cp2 cannot start: etcd has no flag/);
			assert.ok(risks.some(({ check }) => check === 'config/yaml-invalid'));
		}
	});

	it('only report the error if the member is running, or was not queried', () => {
		for (const statuses of [healthy, healthy.slice(0, 2)]) {
			const { causes, risks } = explainWith(files, { facts: factsOf({ statuses }) });
			assert.deepEqual(causes, []);
			assert.ok(risks.some(({ check }) => check === 'config/etcd-flag-unknown'));
		}
	});

	it('do not hide a second member that is down, nor the warning against an empty data directory', () => {
		const { causes } = explainWith(manifestsOf('etcd-flag'), recordingOf('majority-stopped'));
		assert.deepEqual(causes.map(each => [each.cause, unreachableIn(each)]).sort(), [
			['config/manifest-refused', ['cp2']],
			['etcd/member-down', ['cp3']],
		]);
		causes.forEach(({ action }) => assert.match(action, /Do not start any member with an empty data directory/));
	});

	it('are no cause if their error does not stop the program', () => {
		const forcing = manifestsOf(
			'kubelet-stopped',
			'cp2/.*etcd',
			/^( +- )--name=cp2/m,
			'$&\n$1--force-new-cluster=true',
		);
		const { causes, risks } = explainWith(forcing, recordingOf('majority-wiped'));
		assert.deepEqual(
			causes.map(each => [each.cause, unreachableIn(each)]),
			[['etcd/member-down', ['cp1', 'cp2']]],
		);
		assert.ok(risks.some(({ check }) => check === 'config/etcd-force-new-cluster'));
	});

	it('do not explain a member of etcd by the manifest of the API server on its node', () => {
		const broken = manifestsOf('kubelet-stopped', 'cp1/.*apiserver', '--etcd-servers', '--etcd-server');
		const { causes } = explainWith(broken, recordingOf('data-lost'));
		assert.deepEqual([causes[0].cause, unreachableIn(causes[0])], ['kubernetes/etcd-exits', ['cp1']]);
	});
});
