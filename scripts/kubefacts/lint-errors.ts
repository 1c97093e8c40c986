import { lint } from '../../src/config/lint/lint.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { findingsOf } from '../../src/engine/diagnose.ts';
import '../../test/support/fail-on-bugs.ts';

/** A component starts with these errors, and is then open to everyone. */
const ofAccess = ['config/apiserver-authorization-off', 'config/kubelet-authorization-off'];

/** Errors of lint that stop a pod which runs a command line and can read all files of the node. */
export function lintErrors(line: string, version: string): string[] {
	const [component = '', ...flags] = line.split(' ');
	const container = {
		name: component,
		image: `registry.k8s.io/${component}:v${version}`,
		command: [`/usr/local/bin/${component}`, ...flags],
		volumeMounts: [{ name: 'root', mountPath: '/' }],
	};
	const pod = {
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: { name: component, namespace: 'kube-system' },
		spec: { hostNetwork: true, containers: [container], volumes: [{ name: 'root', hostPath: { path: '/' } }] },
	};
	const options = { settings: defaultSettings, targets: {}, now: 0 };
	const findings = findingsOf(lint([{ path: 'pod.yaml', text: JSON.stringify(pod) }], options).report);
	return findings
		.filter(({ severity, check }) => severity === 'error' && !ofAccess.includes(check))
		.map(({ message }) => message);
}
