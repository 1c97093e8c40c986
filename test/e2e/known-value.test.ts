import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { playKubelet } from '../support/played-kubelet.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { openFile, openLightbulb, openView, pointInMenu, rowOf, startWindow, webviewOf } from './workbench.ts';

const manifest = `apiVersion: v1
kind: Service
metadata:
  name: web
  namespace: default
spec:
  selector:
    app: web
  ports:
    - port: 80
      targetPort: 9080
`;

describe('A window on a Service of Argo CD with a wrong port, and a double of the kubelet @release', function () {
	this.timeout(180_000);
	let dir: string;
	let server: KubeApiServer;
	let kubelet: ReturnType<typeof playKubelet>;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e-known-value');
		server = await startKubeApiServer();
		const container = {
			name: 'app',
			image: 'registry.example/app:1',
			ports: [{ containerPort: 8080 }],
			readinessProbe: { httpGet: { port: 8080 } },
		};
		await server.request('POST', '/api/v1/namespaces/default/pods', {
			metadata: { name: 'web', labels: { app: 'web' } },
			spec: { containers: [container] },
		});
		await server.request('POST', '/api/v1/namespaces/default/services', {
			metadata: { name: 'web', labels: { 'argocd.argoproj.io/instance': 'shop' } },
			spec: { selector: { app: 'web' }, ports: [{ port: 80, targetPort: 9080 }] },
		});
		kubelet = playKubelet(server, 'default');
		const workspace = join(dir, 'shop');
		mkdirSync(workspace);
		writeFileSync(join(workspace, 'web.yaml'), manifest);
		window = await startWindow({
			workspace,
			settings: { 'quorum.route': 'api', 'quorum.metricsWindow': '0' },
			env: { XDG_CONFIG_HOME: join(dir, 'config'), KUBECONFIG: server.kubeconfig({ name: 'staging' }) },
		});
	});

	after(async () => {
		await window?.close();
		await kubelet?.stop();
		await server?.close();
		removeTempDir(dir);
	});

	it('names the manager, and corrects the manifest at the lightbulb instead of the object', async () => {
		const { page } = window;
		await openView(window);
		await pointInMenu(window, rowOf(window, /^staging/), 'Diagnose Kubernetes Cluster');
		await page.keyboard.press('Enter');
		await webviewOf(window).locator('body', { hasText: 'managed by Argo CD' }).waitFor({ timeout: 60_000 });
		await openFile(window, 'web.yaml');
		await page.locator('.editor-instance .cdr[class*="squiggly-"]').first().waitFor();
		await page.locator('.view-line', { hasText: 'targetPort' }).click();
		await page.keyboard.press('End');
		const actions = await openLightbulb(window, 'Use 8080');
		await window.screenshot('known-value');
		assert.doesNotMatch((await actions.allInnerTexts()).join(), /Fix…/);
		await page.keyboard.press('Enter');
		await page.locator('.view-line', { hasText: /targetPort:\s8080/ }).waitFor();
	});
});
