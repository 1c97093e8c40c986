import { join } from 'node:path';
import { startWindow, withoutTimedChecks } from '../../e2e/workbench.ts';
import type { BrowserWindow } from '../../support/browser-window.ts';
import type { Cluster } from './cluster.ts';

/** A new VS Code on the workstation of a lab, which knows only the kubeconfig. */
export function openWorkstation({ machines, kubeconfig }: Cluster, workspace: string): Promise<BrowserWindow> {
	const forwarder = join(import.meta.dirname, '..', '..', 'cluster', 'lab', 'code-on-laptop.ts');
	const launcher = [process.execPath, forwarder, `${workspace}.sock`, 'nsenter', ...machines.workstationFlags];
	// The browser and the nodes share the processors, which slows etcd down.
	const severity = { ...withoutTimedChecks['quorum.severity'], 'kubernetes/etcd-calls-slow': 'off' };
	const settings = {
		'git.enabled': false,
		'window.title': 'Lab',
		'quorum.timeout': '20s',
		'quorum.severity': severity,
	};
	return startWindow({ workspace, launcher, settings, env: { KUBECONFIG: kubeconfig } }, { width: 1440, height: 900 });
}
