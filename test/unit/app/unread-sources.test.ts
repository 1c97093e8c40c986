// These are models: each test changes a recording of a healthy lab.
import assert from 'node:assert/strict';
import { explainLoading } from '../../../src/app/live/pending-gaps.ts';
import { resourceNames } from '../../../src/model/kubernetes-resources.ts';
import { readNodeRecordings } from '../../cluster/node-recordings.ts';
import { replayEvidence } from '../../drills/replay.ts';

interface Recording {
	readonly facts: Record<string, unknown> & { readonly hosts: object[] };
	readonly gaps: Record<string, string>;
}

describe('A source that could not be read', () => {
	let recordings: Record<string, string>;
	before(() => (recordings = readNodeRecordings()));

	async function replay(change: (recording: Recording) => void, name = 'healthy'): Promise<[number, string]> {
		const recording = JSON.parse(recordings[name] ?? '') as Recording;
		change(recording);
		const { code, report } = await replayEvidence({ recording: JSON.stringify(recording) });
		return [code, report.summary ?? ''];
	}

	function lose(names: readonly string[], reason = 'No response within 5 s.'): (recording: Recording) => void {
		return ({ facts, gaps }) => {
			for (const name of names) {
				Reflect.deleteProperty(facts, name);
				gaps[name] = reason;
			}
		};
	}

	function addUnreadHost({ facts }: Recording): void {
		facts.hosts.push({ name: 'cp9', failure: { message: 'Permission denied (publickey).', isUnreachable: false } });
	}

	it('is not claimed for one small list, or for lists that are still on their way', async () => {
		const [code, summary] = await replay(lose(['jobs']));
		assert.match(summary, /The cluster is up/);
		assert.equal(code, 0);
		assert.match((await replay(lose(resourceNames, explainLoading())))[1], /The cluster is up/);
	});

	for (const [what, names] of [
		['all lists', resourceNames],
		['the pods', ['pods']],
	] as const) {
		it(`is Kubernetes if ${what} time out`, async () => {
			const [code, summary] = await replay(lose(names));
			assert.match(
				summary,
				/^Kubernetes could not be read: No response within 5 s\. .*raise --timeout\. etcd is serving/,
			);
			assert.doesNotMatch(summary, /works/);
			assert.equal(code, 2);
		});
	}

	it('is etcd if only the API server responds', async () => {
		const [, summary] = await replay(recording => {
			lose(['memberLists', 'linearizableReads', 'health', 'metrics', 'presence'])(recording);
			const silence = { stage: 'authentication', message: 'A user name is required.' };
			recording.facts['statuses'] = [{ endpoint: 'https://127.0.0.1:2379', silence }];
		});
		assert.match(summary, /etcd could not be read: A user name is required\.|Could not read etcd\./);
		assert.doesNotMatch(summary, /works/);
	});

	it('is a host that the cluster does not miss', async () => {
		const [code, summary] = await replay(addUnreadHost);
		assert.match(summary, /^Hosts that could not be read: cp9\. .*etcd is serving reads/);
		assert.equal(code, 2);
	});

	it('stands beside a cause, which keeps its exit code', async () => {
		const [code, summary] = await replay(addUnreadHost, 'unknown-flag');
		assert.match(summary, /^The API server on cp3 is down because .* etcd is serving reads\. Could not read cp9\./);
		assert.doesNotMatch(summary, /works/);
		assert.equal(code, 1);
	});
});
