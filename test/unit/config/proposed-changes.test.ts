import assert from 'node:assert/strict';
import { proposedChanges } from '../../../src/config/lint/proposed-changes.ts';
import { parseFiles } from '../../../src/config/parse/index.ts';
import type { Finding, Proposal } from '../../../src/model/finding.ts';

const pod = (name: string, ...flags: string[]) => `apiVersion: v1
kind: Pod
metadata:
  labels:
    component: etcd
  name: etcd
spec:
  containers:
  - command:
    - etcd
    - --name=${name} # the node
${flags.map(flag => `    - ${flag}\n`).join('')}    image: registry.k8s.io/etcd:3.6.4-0
    name: etcd
`;

const filesOf = (...texts: string[]) => parseFiles(texts.map((text, index) => ({ path: `${index}.yaml`, text })));
const findingWith = (proposal: Omit<Proposal, 'component' | 'members'>) =>
	({ proposal: { component: 'etcd', members: ['cp-1', 'cp-2'], ...proposal } }) as unknown as Finding;
const gates = findingWith({ flags: { 'feature-gates': 'CompactHashCheck=true' } });

describe('Proposed changes', () => {
	it('add a flag to the files of all members, and keep other feature gates', () => {
		const changes = proposedChanges(gates, filesOf(pod('cp-1'), pod('cp-2', '--feature-gates=A=true'), pod('other')));
		assert.deepEqual(
			changes.map(({ path, removed, added }) => [path, removed, added]),
			[
				['0.yaml', [], ['- --feature-gates=CompactHashCheck=true']],
				['1.yaml', ['- --feature-gates=A=true'], ['- --feature-gates=A=true,CompactHashCheck=true']],
			],
		);
	});

	it('replace the version in an image, but not beside a digest', () => {
		const update = findingWith({ version: { from: '3.6.4', to: '3.6.5' } });
		const [change] = proposedChanges(update, filesOf(pod('cp-1')));
		assert.deepEqual(change?.added, ['image: registry.k8s.io/etcd:3.6.5-0']);
		const pinned = pod('cp-1').replace('3.6.4-0', '3.6.4-0@sha256:ab');
		assert.deepEqual(proposedChanges(update, filesOf(pinned)), []);
	});

	it('are not made if they would add an error', () => {
		const tooOld = pod('cp-1').replace('3.6.4', '3.5.21');
		assert.deepEqual(proposedChanges(gates, filesOf(tooOld)), []);
	});

	it('are not made if two clusters have members with the same name', () => {
		assert.deepEqual(proposedChanges(gates, filesOf(pod('cp-1'), pod('cp-1'))), []);
	});
});
