import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buttonOfPlan, planOf, pressInPlan } from '../../e2e/plan.ts';
import {
	chooseEditConfiguration,
	findRecipe,
	pressAction,
	pressRollOut,
	saveUntil,
	waitForHostsQuestion,
} from '../../e2e/rollout.ts';
import { notification, openView, waitForLens, webviewOf } from '../../e2e/workbench.ts';
import type { BrowserWindow } from '../../support/browser-window.ts';
import { until } from '../../support/node-changes.ts';
import { Machines } from '../machines.ts';
import { bootNodes, installCluster, type Cluster } from './cluster.ts';
import { manifestOf } from './node-files.ts';
import { openShop } from './shop.ts';
import { openWorkstation } from './workstation.ts';

describe('From the sidebar to an audit log without a terminal', function () {
	this.timeout(600_000);
	const fileName = 'kubeadm-kubernetes.yaml';
	const handFlag = '--profiling=false';
	let machines: Machines;
	let cluster: Cluster;
	let window: BrowserWindow;
	let workspace: string;

	before(async () => {
		machines = new Machines({ deadlineSeconds: 240, usesCgroupV1: true });
		cluster = await installCluster(await bootNodes(machines, 1), { isPlain: true });
		// Only the workstation sees this mount.
		await machines.run(`mount --bind ${machines.sshConfig} /etc/ssh/ssh_config`);
		await cluster.hosts[0]
			.run(`sed 's/^    - kube-scheduler$/&\\n    - ${handFlag}/' ${manifestOf('kube-scheduler')} >/root/new.yaml
			mv /root/new.yaml ${manifestOf('kube-scheduler')}`);
		const kubectl = `${cluster.installed.root}/usr/bin/kubectl --kubeconfig=${cluster.kubeconfig}`;
		await until(
			machines,
			`${kubectl} -n kube-system get pod kube-scheduler-cp-1 -o yaml | grep -q -e ${handFlag}`,
			120,
		);
		await cluster.kubectl('-n kube-system wait --for=condition=Ready pod/kube-scheduler-cp-1 --timeout=120s');
		await openShop(cluster);
		await cluster.kubectl('wait --for=condition=Available deployments --all --all-namespaces --timeout=120s');
		workspace = mkdtempSync(join(machines.dir, 'work-'));
		window = await openWorkstation(cluster, workspace);
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window?.screenshot(`rollout-lab-failed-${this.currentTest.title}`);
	});

	after(async () => {
		try {
			await window?.close();
		} finally {
			await machines?.close();
		}
	});

	const photograph = (name: string) => window.screenshot(`rollout-lab-${name}`);
	const readManifest = (program: string) => cluster.hosts[0].run(`cat ${manifestOf(program)}`);

	/** The text of the plan, when it has reached one of these stages. */
	async function readPlanAt(stages: string, timeout: number): Promise<string> {
		await planOf(window).and(webviewOf(window).locator(stages)).waitFor({ timeout });
		return planOf(window).innerText();
	}

	it('edits the configuration, adds audit logging, and rolls it out', async () => {
		const [controlPlane] = cluster.hosts;
		const file = join(workspace, fileName);
		assert.doesNotMatch(await readManifest('kube-apiserver'), /--audit/);

		await openView(window);
		await chooseEditConfiguration(window, /^kubernetes-admin/);
		await waitForLens(window, 'Roll Out…');
		await photograph('1-opened');
		assert.match(await saveUntil(window, file, 'kind: KubeletConfiguration'), /^kind: ClusterConfiguration$/m);

		const recipe = await findRecipe(window, 'Add Audit Logging');
		await photograph('2-recipes');
		await pressAction(window, recipe);
		await notification(window, 'Created audit-policy.yaml');
		await saveUntil(window, file, 'audit-policy-file');
		await photograph('3-added');
		// A notification can cover the buttons of the plan.
		await window.runCommand('Notifications: Clear All Notifications');

		await pressRollOut(window);
		const hosts = await waitForHostsQuestion(window);
		await photograph('4-hosts');
		assert.equal(await hosts.inputValue(), cluster.hosts.map(({ address }) => address).join(' '));
		await hosts.press('Enter');

		const review = await readPlanAt('.review, .stopped, .completed', 180_000);
		await photograph('5-plan');
		assert.match(review, /Unlock for This Plan/);
		assert.match(review, /profiling/);
		const added = await planOf(window).locator('ins').allInnerTexts();
		assert.match(added.join('\n'), /--audit-policy-file=\/etc\/kubernetes\/audit\/audit-policy\.yaml/);
		await planOf(window).locator('ins').first().scrollIntoViewIfNeeded();
		await photograph('6-diff');
		await buttonOfPlan(window, 'Add to extraArgs');
		assert.doesNotMatch(await readManifest('kube-apiserver'), /--audit/);

		await pressInPlan(window, 'Unlock for This Plan');
		await pressInPlan(window, 'Run Plan');
		await readPlanAt('.running, .stopped, .completed', 60_000);
		await photograph('7-running');
		const end = await readPlanAt('.stopped, .completed', 360_000);
		await photograph('8-ended');
		assert.match(end, /^.*: completed\n/);
		await buttonOfPlan(window, 'Undo…');

		await cluster.kubectl('create secret generic payroll --from-literal=password=hunter2-hunter2');
		const auditLog = '/var/log/kubernetes/audit/audit.log';
		await until(controlPlane, `grep -q '"name":"payroll"' ${auditLog}`, 30);
		assert.equal((await controlPlane.run(`grep -c ${btoa('hunter2-hunter2')} ${auditLog} || true`)).trim(), '0');
		assert.equal(
			(await controlPlane.run('cat /etc/kubernetes/audit/audit-policy.yaml')).trim(),
			readFileSync(join(workspace, 'audit-policy.yaml'), 'utf8').trim(),
		);
		assert.match(await cluster.kubectl('-n kube-system get configmap kubeadm-config -o yaml'), /audit-log-path/);
		assert.ok((await readManifest('kube-scheduler')).includes(handFlag));

		await webviewOf(window)
			.getByText(/diagnosed at/)
			.first()
			.waitFor({ timeout: 120_000 });
		await photograph('9-diagnosed');
		assert.equal(await webviewOf(window).getByText('belong to this cluster?').count(), 0);
	});

	it('has nothing to change in a second run, and adds the flag of the node to the file', async () => {
		await window.runCommand('Notifications: Clear All Notifications');
		await pressInPlan(window, 'Close');
		await window.page.getByRole('tab', { name: fileName }).click();
		await pressRollOut(window);
		const result = await readPlanAt('.review, .stopped, .completed', 180_000);
		await photograph('10-nothing-to-change');
		assert.match(result, /Nothing to change/);

		await pressInPlan(window, 'Add to extraArgs');
		await notification(window, 'Added --profiling');
		const text = await saveUntil(window, join(workspace, fileName), 'profiling');
		await photograph('11-hand-flag');
		assert.match(text, /^scheduler:\n +extraArgs:\n +- name: profiling\n +value: "false"$/m);
	});
});
