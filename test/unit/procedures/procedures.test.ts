import assert from 'node:assert/strict';
import type { Step } from '../../../src/model/action.ts';
import { diagnoseNodes } from '../../../src/procedures/diagnose-node.ts';
import { inWords } from '../../../src/procedures/in-words.ts';
import type { Installation } from '../../../src/procedures/installation.ts';
import { leaveCluster } from '../../../src/procedures/join-cluster.ts';
import { freeSpace } from '../../../src/procedures/member-remedies.ts';
import { readLog } from '../../../src/procedures/read-log.ts';
import { recover } from '../../../src/procedures/recover.ts';
import { renderRemedy } from '../../../src/procedures/remedy.ts';
import { renewCertificates, renewKubeconfig } from '../../../src/procedures/renew-certificates.ts';
import { addMember, removeMember, replaceMember } from '../../../src/procedures/replace-member.ts';
import { restart, start, stop } from '../../../src/procedures/restart.ts';
import { restore, saveSnapshot } from '../../../src/procedures/restore.ts';
import { setFlags } from '../../../src/procedures/set-flags.ts';
import { anyTarget } from '../../../src/procedures/target.ts';
import { foreignIn, installations, type InstallationName } from '../../support/installations.ts';

const etcd = anyTarget();
const quota = { setFlags: ['--quota-backend-bytes=8589934592'], removeFlags: ['--snapshot-count'] };

function listAll(at: Installation): Step[][] {
	const others = at.kind === 'unit' || at.kind === 'statefulSet' ? [] : ['kubelet', 'kube-apiserver'];
	return [
		...[etcd, ...others.map(anyTarget)].flatMap(target => [
			...[restart, start, readLog].map(procedure => procedure(at, target)),
			setFlags(at, target, quota),
		]),
		...[stop, addMember, removeMember, replaceMember, renewCertificates, saveSnapshot].map(each => each(at, etcd)),
		...[false, true].map(isVoteNeeded => leaveCluster(at, etcd, isVoteNeeded)),
		diagnoseNodes(at, [etcd]),
		renewKubeconfig(at),
		restore(at, 'FILE'),
		recover(at),
	];
}

describe('A procedure', () => {
	for (const name of Object.keys(installations) as InstallationName[]) {
		it(`has steps for ${name}, with only its tools and paths`, () => {
			for (const text of listAll(installations[name]).map(inWords)) {
				assert.notEqual(text, '');
				assert.deepEqual(foreignIn(text, name), [], text);
			}
		});
	}

	it('sets a flag where the installation keeps it', () => {
		const textOf = (name: InstallationName) => inWords(setFlags(installations[name], etcd, quota));
		assert.match(textOf('k3s'), /`quota-backend-bytes=8589934592` in the list `etcd-arg` of \/etc\/rancher\/k3s\//);
		assert.match(textOf('talos'), /`quota-backend-bytes: 8589934592` in `cluster\.etcd\.extraArgs`.* reboot`/);
		assert.match(textOf('statefulSet'), /ETCD_QUOTA_BACKEND_BYTES.* edit statefulset etcd`/);
	});

	it('sets `server` before it moves the data of a server, which would otherwise start a new cluster', () => {
		assert.match(
			inWords(replaceMember({ ...installations.rke2, dataDir: '/data' }, etcd)),
			/systemctl stop rke2-server.*RKE2_DATA_DIR=\/data rke2-killall.* delete node .*`server: https:\/\/SERVER:9345`.*mv -T \/data\/server\/db .*systemctl start/,
		);
	});

	it('copies the data of a Talos node before it resets only that partition', () => {
		assert.match(
			inWords(replaceMember(installations.talos, etcd)),
			/ copy \/var\/lib\/etcd .*This erases .* reset .*--system-labels-to-wipe=EPHEMERAL`/,
		);
	});

	it('reboots a Talos node only for etcd and the container runtime', () => {
		const textOf = (component: string) => inWords(restart(installations.talos, anyTarget(component)));
		for (const component of ['kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'kube-proxy']) {
			assert.match(textOf(component), / containers --kubernetes`.* restart --kubernetes ID`/);
			assert.doesNotMatch(textOf(component), /reboot/i);
		}
		assert.match(textOf('etcd'), / reboot`/);
		assert.match(textOf('containerd'), / reboot`/);
	});

	it('applies a new quota on Talos, and deletes the Node of a member that has left', () => {
		assert.match(
			renderRemedy(freeSpace(''), installations.talos),
			/raise quota-backend-bytes.* reboot`, one node at a time/,
		);
		assert.match(inWords(leaveCluster(installations.talos, etcd, false)), / reset .*`kubectl delete node -- NAME`/);
	});

	it('says when K3s and RKE2 renew a certificate', () => {
		assert.match(inWords(renewCertificates(installations.rke2, etcd)), /within 120 days \(90 in releases before/);
	});

	it('deletes no pod whose data would be lost with it', () => {
		const { set } = installations.statefulSet;
		const members = set.members.map(member => ({ ...member, isPersistent: false }));
		const text = inWords(restart({ kind: 'statefulSet', set: { ...set, members } }, etcd));
		assert.match(text, /can lose its data/);
		assert.doesNotMatch(text, /delete/);
	});
});
