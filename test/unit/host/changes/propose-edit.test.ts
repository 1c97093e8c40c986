import assert from 'node:assert/strict';
import { gatherKnowledge } from '../../../../src/causes/components/known-values.ts';
import { findHostFileErrors } from '../../../../src/config/lint/file-errors.ts';
import { parseFile } from '../../../../src/config/parse/index.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { filesOf } from '../../../../src/host/analysis/machine.ts';
import { applyFileChange } from '../../../../src/host/changes/apply-edits.ts';
import { proposeEdit } from '../../../../src/host/changes/propose/propose-edit.ts';
import { listSettings } from '../../../../src/host/changes/propose/subject.ts';
import { maskFile } from '../../../../src/host/mask/mask-state.ts';
import { findChanges } from '../../../../src/model/changes/find-changes.ts';
import { hostFileName } from '../../../../src/model/host.ts';
import { diagnoseOnce } from '../../../corpus/judge-input.ts';
import { keptFolder, readDrill } from '../../../drills/store.ts';
import { readRecording } from '../../../support/recordings.ts';

const evidenceOf = (drill: string) => readDrill(keptFolder, drill).evidence['ssh'];
const [etcdLab, kubeadmLab] = ['etcd-1-009', 'kubeadm-1-009'];
const plainLab = 'etcd-1-007';

interface Case {
	readonly lab: string;
	readonly component: string;
	readonly from: string;
	readonly to: string;
	readonly error?: string;
	/** The other hosts were not read. */
	readonly isAlone?: boolean;
	readonly change?: (state) => object;
}

/** Edits a file of a recorded healthy host, and stops the component. Tells whether the proposed edit gives the old file. */
function propose({ lab, component, from, to, error, isAlone, change }: Case): 'restored' | 'other' | 'none' {
	const [host, ...others] = JSON.parse(evidenceOf(lab).recording ?? '').facts.hosts;
	const healthy = host.state.components.find(each => each.component === component);
	const file = filesOf(healthy, host.state).find(({ text }) => text.includes(from)) ?? assert.fail(from);
	const broken = file.text.replace(from, to);
	const files = host.state.files.map(each =>
		each === file ? { ...file, text: maskFile({ ...file, text: broken }) } : each,
	);
	const settings = listSettings(healthy, { ...host.state, files }).filter(({ key }) => key.startsWith('--'));
	const flags = Object.fromEntries(settings.map(({ key, value }) => [key.slice(2), value]));
	const one = { ...healthy, flags, process: undefined, health: undefined };
	const components = host.state.components.map(each => (each === healthy ? one : each));
	const state = { ...host.state, files, components, ...change?.(host.state) };
	const parsed = filesOf(one, state).map(({ path, text }) => parseFile({ path: hostFileName(host, path), text }));
	const fileErrors = findHostFileErrors(parsed, defaultSettings, state.now);
	const knowledge = gatherKnowledge({ hosts: [{ ...host, state }, ...(isAlone ? [] : others)], fileErrors });
	const failure = { errors: error ? [error] : [], reason: 'unknown' } as const;
	const edit = proposeEdit(one, knowledge.machines[0], failure, knowledge);
	return !edit ? 'none' : applyFileChange(edit, broken) === file.text ? 'restored' : 'other';
}

const etcd = (from: string, to: string, more: Partial<Case> = {}) =>
	propose({ lab: etcdLab, component: 'etcd', from, to, ...more });
const server = (from: string, to: string, more: Partial<Case> = {}) =>
	propose({ lab: kubeadmLab, component: 'kube-apiserver', from, to, ...more });

describe('The edit for a component that fails', function () {
	this.timeout(30_000);

	it('corrects a name, also if its value is masked', () => {
		assert.equal(server('--etcd-servers=', '--etcd-servesr='), 'restored');
		assert.equal(server('--allow-privileged=', '--allow-privilegde='), 'restored');
	});

	it('takes the value of the other nodes, with the address of this one', () => {
		const urls = '--advertise-client-urls=https://10.78.0.11:2379';
		assert.equal(etcd(urls, '--advertise-client-urls=https://10.78.0.12:2379'), 'restored');
	});

	it('takes the value of kubeadm, and the path of a volume that a flag shows', () => {
		assert.equal(server('--etcd-servers=https://127.0.0.1:2379', '--etcd-servers=127.0.0.1'), 'restored');
		assert.equal(server('mountPath: /etc/kubernetes/audit', 'mountPath: /etc/kubernetes/audti'), 'restored');
	});

	it('removes an added flag only if the program refuses it, or the error names it', () => {
		const added = (flag: string, error?: string) => etcd('  --data-dir', `  ${flag} \\\n  --data-dir`, { error });
		assert.equal(added('--max-snapshots=5MB'), 'restored');
		assert.equal(added('--max-snapshots=7', 'max-snapshots is too large'), 'restored');
		assert.equal(added('--max-snapshots=7', 'Failed to determine user credentials'), 'none');
	});

	it('leaves a difference that is old, or that serves more', () => {
		const port = ['--secure-port=6443', '--secure-port=8443'] as const;
		assert.equal(server(...port), 'restored');
		assert.equal(server(...port, { change: ({ now }) => ({ now: now + 7 * 86_400_000 }) }), 'none');
		const metrics = '--listen-metrics-urls=http://127.0.0.1';
		assert.equal(etcd(metrics, '--listen-metrics-urls=http://0.0.0.0', { lab: kubeadmLab }), 'none');
	});

	it('lowers no safety', () => {
		const added = (flag: string) =>
			server('    - --secure-port', `    - ${flag}\n    - --secure-port`, { error: flag });
		assert.equal(added('--anonymous-auth=flase-x'), 'none');
		assert.equal(added('--tls-min-version=9'), 'none');
		assert.equal(added('--bind-address=127.0.0.1'), 'none');
		assert.equal(
			server('--allow-privileged=true', '--allow-privileged=false', { error: '--allow-privileged' }),
			'none',
		);
	});

	it('never turns https into http, also if the member has no certificate and its peers use http', () => {
		for (const flag of ['listen-client-urls', 'advertise-client-urls', 'listen-peer-urls']) {
			const edit = (to: string) => etcd(`${flag}: http:`, `${flag}: ${to}:`, { lab: plainLab, error: `--${flag}` });
			assert.deepEqual([edit('https'), edit('htps'), edit('htp')], ['none', 'none', 'restored'], flag);
		}
	});

	it('writes no masked value of another node', () => {
		const token = '  --initial-cluster-token=__removed__ \\\n';
		assert.equal(etcd(token, '', { error: '--initial-cluster-token is missing' }), 'none');
	});

	it('starts no member without its data', () => {
		const typo = ['--key-file=', '--key-fiel='] as const;
		const member = (id: string) => ({ id, name: id, peerUrls: [`https://${id}:2380`], clientUrls: [] });
		const lost = ({ etcdData }) => ({ etcdData: { path: etcdData.path, exists: true, walFiles: 0 } });
		assert.equal(etcd(...typo), 'restored');
		assert.equal(etcd(...typo, { change: lost }), 'none');
		const moved = ['--data-dir=/var/lib/etcd', '--data-dir=/var/lib/etdc'] as const;
		const unused = exists => state => ({
			etcdData: { ...lost(state).etcdData, exists },
			unusedEtcdData: { ...state.etcdData, members: [member('a'), member('b')] },
		});
		assert.equal(etcd(...moved, { change: unused(false) }), 'restored');
		// An empty folder can be the mount point of the disk with the newer data.
		assert.equal(etcd(...moved, { change: unused(true) }), 'none');
		assert.equal(etcd(...moved, { change: lost }), 'none');
	});

	it('follows no advertised port', () => {
		const urls = '--advertise-client-urls=https://10.78.0.11:';
		assert.equal(etcd(`${urls}2379`, `${urls}12379`, { isAlone: true }), 'none');
	});
});

describe('The steps of a recorded fault', function () {
	this.timeout(30_000);
	const stepsOf = async (drill: string) => (await diagnoseOnce(evidenceOf(drill))).run?.report.causes?.[0].steps ?? [];
	const editsOf = async (drill: string) =>
		findChanges(await stepsOf(drill)).flatMap(change =>
			change.kind === 'edit-file' ? change.edits.map(({ kind, name }) => `${change.host} ${kind} ${name}`) : [],
		);
	const expected = {
		'etcd-1-035': ['etcd-1 remove LimitAS', 'etcd-3 remove LimitAS'],
		'etcd-1-057': ['etcd-1', 'etcd-2', 'etcd-3'].map(host => `${host} set --initial-cluster-state`),
		'kubeadm-1-003': ['cp-1 add --cert-file'],
		'kubeadm-2-002': ['cp-1 remove --audit-log-batch-max-size'],
		'kubeadm-2-017': ['cp-1 insert port'],
		// A missing account, a missing key beside a wrong flag, and a unit that no longer reads its variables.
		'etcd-1-020': [],
		'etcd-1-037': [],
		'kubeadm-8-002': [],
		// An https URL without a certificate.
		'etcd-3-021': [],
	};
	for (const [drill, edits] of Object.entries(expected)) {
		it(`carry ${edits.join(', ') || 'no edit'} in ${drill}`, async () => assert.deepEqual(await editsOf(drill), edits));
	}

	describe('of a member that runs', () => {
		const cases = {
			'peer-port': ['etcd/peer-address-changed', 'set', 'https://10.78.0.11:2380'],
			'peer-scheme': ['host/peer-connections-fail', 'set', 'https://10.78.0.11:2380'],
			quota: ['etcd/space-used-up', 'remove', undefined],
		};
		for (const [name, [cause, kind, value]] of Object.entries(cases)) {
			it(`correct the setting, and interrupt only that member, in ${name}`, async () => {
				const { run } = await diagnoseOnce({ recording: readRecording(`settings/${name}`) });
				const [first] = run?.report.causes ?? [];
				const edits = findChanges(first.steps ?? []).flatMap(change => ('edits' in change ? change.edits : []));
				assert.equal(first.cause, cause);
				assert.deepEqual(
					edits.map(edit => [edit.kind, edit['value']]),
					[[kind, value]],
				);
				assert.deepEqual(
					[first.steps?.[0].effect, first.steps?.[0].members?.map(each => each.name)],
					['interrupts', ['etcd-1']],
				);
			});
		}
	});

	it('return to the data that the settings no longer name', async () => {
		for (const [name, value] of [
			['data-dir', '/var/lib/etcd'],
			['variables', '/etc/default/etcd'],
		]) {
			const { run } = await diagnoseOnce({ recording: readRecording(`settings/${name}`) });
			const [change] = findChanges(run?.report.causes?.[0].steps ?? []);
			assert.deepEqual(
				change['edits'].map(edit => [edit.kind, edit.value]),
				[['add', value]],
			);
		}
	});

	it('name the flags that an https URL lacks', async () => {
		const [first] = await stepsOf('etcd-3-021');
		assert.deepEqual(first.text.match(/--[\w-]+/g), ['--peer-cert-file', '--peer-key-file']);
	});

	it('have the words of their edit', async () => {
		const [first] = await stepsOf('etcd-1-001');
		assert.match(
			first.text,
			/^Set `cert-file` to `\/etc\/etcd\/pki\/server\.crt` in \/etc\/etcd\/etcd\.conf\.yml:12\./,
		);
	});
});
