import assert from 'node:assert/strict';
import { parseFiles } from '../../../src/config/parse/index.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { filesPart } from '../../../src/vscode/page/files-part.ts';
import { placedAgain, placedIn, withOtherOwners, type PlacedRun } from '../../../src/vscode/files/own-files.ts';
import { each, memberOf, statusOf } from '../../support/facts.ts';
import { etcdPod } from '../config/parse/sample.ts';
import { runOf } from './run-of.ts';

describe('The findings of a run in a workspace', () => {
	const check = 'etcd/quota-near-limit';
	const full = { quotaBytes: 1e9, dbSizeBytes: 9e8, dbSizeInUseBytes: 9e8 };
	const run = runOf({ key: 'prod', facts: { statuses: each(index => statusOf(index, full)) } });
	const { name, clientUrls } = memberOf(1);
	const pod = etcdPod(`--name=${name}`, `--advertise-client-urls=${clientUrls[0]}`, '--quota-backend-bytes=1000000000');
	const kubeadm =
		'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: staging\netcd: {local: {}}\n';

	const place = (text: string, isOwn?: boolean) =>
		placedIn(run, parseFiles([{ path: 'a.yaml', text }]), [{ path: 'a.yaml', uri: 'file:///a.yaml', isOwn }]);
	const edit = (placed: PlacedRun, text: string) => placedAgain(placed, parseFiles([{ path: 'a.yaml', text }]));
	const linesOf = ({ report }: PlacedRun) =>
		findingsOf(report).flatMap(each => (each.check === check ? (each.location?.line ?? 0) : []));

	it('are not on a file without evidence, and propose no change to it, until the user chooses it', () => {
		const asked = place(kubeadm);
		assert.ok(findingsOf(asked.report).every(({ location, change }) => !location && !change));
		assert.match(filesPart(asked)?.html ?? '', /Does a\.yaml belong to this cluster/);
		const chosen = place(kubeadm, true);
		assert.deepEqual(linesOf(chosen), [4, 4, 4]);
		assert.match(filesPart(chosen)?.html ?? '', /1 of 1\. The checks use this choice from the next diagnosis/);
		for (const answered of [chosen, place(kubeadm, false)]) {
			assert.doesNotMatch(filesPart(answered)?.html ?? '', /belong to this cluster/);
		}
	});

	it('are not asked about for a file of another cluster, unless that is the same cluster by another way', () => {
		const asked = place(kubeadm);
		const askWith = (facts, uris = ['file:///a.yaml']) => {
			const candidates = withOtherOwners(asked.candidates, run.collected.facts, [{ name: 'staging', facts, uris }]);
			return [candidates[0].reason, /belong to this cluster/.test(filesPart({ ...asked, candidates }).html)];
		};
		const given = url => ({ endpoints: [{ url, source: 'given' }] });
		assert.deepEqual(askWith(given('https://10.9.9.9:2379')), ['It belongs to staging.', false]);
		assert.equal(askWith({ ...run.collected.facts, statuses: each(at => statusOf(at, { clusterId: 'f' })) })[1], false);
		assert.equal(askWith(given('https://10.9.9.9:2379'), ['file:///b.yaml'])[1], true);
		assert.equal(askWith(given(clientUrls[0]))[1], true);
		assert.equal(askWith(run.collected.facts)[1], true);
	});

	it('stay on a file while its address is edited', () => {
		const placed = place(pod);
		assert.deepEqual(linesOf(placed), [0, 12, 0]);
		assert.deepEqual(linesOf(edit(placed, `#\n${pod.replace('127.0', '10.0')}`)), [0, 13, 0]);
		assert.equal(edit(placed, `${pod}# below\n`), placed);
	});

	it('go with a comment, and return without it', () => {
		const ignored = edit(place(pod), `${pod}# quorum-ignore-file: ${check}\n`);
		assert.deepEqual(linesOf(ignored), [0, 0]);
		assert.deepEqual(linesOf(edit(ignored, pod)), [0, 12, 0]);
	});
});
