import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { grantOf } from '../support/quorum-kubernetes.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import {
	chooseEditConfiguration,
	findRecipe,
	pressAction,
	pressRollOut,
	saveUntil,
	waitForHostsQuestion,
} from './rollout.ts';
import { notification, openView, runAndPick, startWindow, waitForLens } from './workbench.ts';

const configuration = `apiServer: {}
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
scheduler:
  extraEnvs:
  - name: PROXY_PASSWORD
    value: hunter2
`;
const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nmaxPods: 110\n';

/** The nodes exist only as objects, so no test goes past the question for their hosts. The lab of drills has the plan. */
describe('The configuration of a kubeadm cluster in the editor', function () {
	this.timeout(240_000);
	let dir: string;
	let workspace: string;
	let cluster: KubeApiServer;
	let window: BrowserWindow;

	const configMap = (name: string, data: Record<string, string>) => ({
		apiVersion: 'v1',
		kind: 'ConfigMap',
		metadata: { name, namespace: 'kube-system' },
		data,
	});
	const node = (name: string, address: string, labels = {}) => ({
		apiVersion: 'v1',
		kind: 'Node',
		metadata: { name, labels },
		status: { addresses: [{ type: 'InternalIP', address }] },
	});

	before(async () => {
		dir = makeTempDir('e2e-rollout');
		workspace = join(dir, 'work');
		mkdirSync(workspace);
		cluster = await startKubeApiServer({ users: ['viewer'] });
		await cluster.createAll([
			node('cp-1', '127.0.0.1', { 'node-role.kubernetes.io/control-plane': '' }),
			node('worker-1', '127.0.0.2'),
			...grantOf('viewer', [{ apiGroups: [''], resources: ['nodes'], verbs: ['list'] }]),
		]);
		const files = [cluster.kubeconfig({ name: 'prod' }), cluster.kubeconfig({ name: 'denied', user: 'viewer' })];
		window = await startWindow({
			workspace,
			settings: { 'git.enabled': false, 'window.title': '${rootName}' },
			env: { KUBECONFIG: files.join(delimiter) },
		});
		await openView(window);
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window?.screenshot(`rollout-failed-${this.currentTest.title}`);
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	const clearNotifications = () => window.runCommand('Notifications: Clear All Notifications');
	const tab = (name: string) => window.page.locator('.tab.active', { hasText: name });

	async function answer(title: string, text: string): Promise<void> {
		await window.page.locator('.quick-input-title', { hasText: title }).waitFor();
		await window.page.locator('.quick-input-box input').fill(text);
		await window.page.keyboard.press('Enter');
	}

	/** With two contexts, a file without a cluster would get the list of clusters first. */
	async function assertTied(): Promise<void> {
		await pressRollOut(window);
		const input = await waitForHostsQuestion(window);
		assert.equal(await window.page.locator('.quick-input-title').innerText(), 'Roll Out to prod');
		assert.equal(await input.inputValue(), '127.0.0.1 127.0.0.2');
		await window.screenshot('rollout-hosts');
		await input.press('Escape');
	}

	it('says which ConfigMap or permission is missing', async () => {
		await chooseEditConfiguration(window, /^prod/);
		await notification(window, 'prod has no ConfigMap kube-system/kubeadm-config');
		await chooseEditConfiguration(window, /^denied/);
		await notification(window, /Requires permission to get configmaps/);
		await clearNotifications();
		await cluster.createAll([
			configMap('kubeadm-config', { ClusterConfiguration: configuration }),
			configMap('kubelet-config', { kubelet }),
		]);
	});

	it('opens it with its secrets, and keeps its cluster when it is saved', async () => {
		await chooseEditConfiguration(window, /^prod/);
		await tab('kubeadm-prod.yaml').waitFor();
		await waitForLens(window, 'Roll Out…');
		assert.deepEqual(readdirSync(workspace), []);
		await assertTied();
		const text = await saveUntil(window, join(workspace, 'kubeadm-prod.yaml'), 'maxPods');
		assert.equal(text.replace(/^#.*\n/gm, ''), `${configuration}---\n${kubelet}`);
		await assertTied();
	});

	it('adds audit logging from the lightbulb', async () => {
		const action = await findRecipe(window, 'Add Audit Logging');
		await window.screenshot('rollout-recipes');
		await pressAction(window, action);
		await notification(window, 'Created audit-policy.yaml');
		await saveUntil(window, join(workspace, 'kubeadm-prod.yaml'), 'audit-policy-file');
		await window.screenshot('rollout-audit');
		assert.match(readFileSync(join(workspace, 'audit-policy.yaml'), 'utf8'), /^kind: Policy$/m);
		await clearNotifications();
	});

	it('asks for the provider of OIDC', async () => {
		await window.runCommand('Quorum: Add OIDC Authentication…');
		await answer('OIDC Issuer URL', 'http://sso.corp.test');
		await window.page.locator('.quick-input-message', { hasText: 'Enter an https URL' }).waitFor();
		await answer('OIDC Issuer URL', 'https://sso.corp.test');
		await answer('OIDC Client ID', 'cluster-prod');
		await notification(window, 'no permissions until you bind a role');
		const text = await saveUntil(window, join(workspace, 'kubeadm-prod.yaml'), 'oidc-client-id');
		assert.match(text, /value: https:\/\/sso\.corp\.test\n.*oidc-client-id\n.*value: cluster-prod\n/);
		await clearNotifications();
	});

	it('keeps the cluster of a file that is saved under another name, also after a reload', async () => {
		await chooseEditConfiguration(window, /^prod/);
		await tab('kubeadm-prod-2.yaml').waitFor();
		await window.runCommand('File: Save As...');
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'audit-policy.yaml' }).waitFor();
		await answer('Save As', join(workspace, 'other.yaml'));
		await tab('other.yaml').waitFor();
		await assertTied();
		await window.reload();
		await waitForLens(window, 'Roll Out…');
		await assertTied();
	});

	it('starts a file for the version of the cluster, which a recipe saves first, beside a policy that stays', async () => {
		writeFileSync(join(workspace, 'audit-policy.yaml'), '# Mine\n');
		await runAndPick(window, 'Quorum: New kubeadm File…', 'Cluster with stacked etcd');
		await tab('kubeadm.yaml').waitFor();
		await waitForLens(window, 'Roll Out…');
		await window.screenshot('rollout-template');
		await window.runCommand('Quorum: Add Audit Logging');
		await window.page.locator('.monaco-dialog-box').getByRole('button', { name: 'Save' }).click();
		await notification(window, 'audit-policy.yaml already exists');
		const text = await saveUntil(window, join(workspace, 'kubeadm.yaml'), 'audit-policy-file');
		const { gitVersion } = JSON.parse((await cluster.request('GET', '/version')).body);
		assert.ok(text.includes(`kubernetesVersion: ${/^v[\d.]+/.exec(gitVersion)?.[0]}\n`), text);
		assert.match(text, /^kind: KubeletConfiguration$/m);
		assert.equal(readFileSync(join(workspace, 'audit-policy.yaml'), 'utf8'), '# Mine\n');
	});

	it('asks for the cluster of any other file', async () => {
		await pressRollOut(window);
		await window.page.getByPlaceholder('Select a cluster').waitFor();
		await window.page.keyboard.press('Escape');
	});
});
