// Models: recordings of the kubeadm lab in which the text of a setting is changed.
import assert from 'node:assert/strict';
import { replay } from '../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { toJson } from '../../../src/report/json.ts';
import { readArchive } from '../../support/recordings.ts';
import { findingsOf } from '../../../src/engine/report.ts';

interface Judged {
	readonly summary: string;
	readonly causes: readonly { readonly cause: string; readonly action: string }[];
	readonly findings: readonly { readonly check: string; readonly location?: { readonly file: string } }[];
}

describe('Open access on nodes', () => {
	let recordings: Record<string, string>;
	before(() => (recordings = readArchive('nodes')));

	function judge(name: string, change: (text: string) => string): Judged {
		const { report } = replay(change(recordings[name] ?? ''), { settings: defaultSettings, only: [] });
		return { ...JSON.parse(toJson(report, '1')), findings: findingsOf(report) };
	}

	/** In the flags of processes, the commands of pods and the manifests. */
	function withoutFlags(text: string, names: string): string {
		return text.replace(
			new RegExp(`"(?:${names})":"[^"]*",|"--(?:${names})=[^"]*",| *- --(?:${names})=[\\w,]*\\\\n`, 'g'),
			'',
		);
	}

	function withKubelet(
		change: (flags: Record<string, string>) => void,
		edit = (text: string): string => text,
	): string[] {
		const { findings } = judge('healthy', text => {
			const recording = JSON.parse(edit(text));
			const { components } = recording.facts.hosts[0].state;
			change(components.find((each: { component: string }) => each.component === 'kubelet').process.flags);
			return JSON.stringify(recording);
		});
		return findings.map(({ check }) => check).filter(check => check.startsWith('host/kubelet-'));
	}

	for (const route of ['ssh', 'kubeconfig']) {
		it(`names the missing mode as the cause of refused probes, with ${route}`, () => {
			const { summary, causes } = judge(`anonymous-auth-${route}`, text =>
				withoutFlags(text, 'anonymous-auth|authorization-mode'),
			);
			assert.match(summary, /because the API server has no --authorization-mode/);
			assert.equal(causes.length, 1);
			assert.match(causes[0]?.action ?? '', /(?:Set |Add `)--authorization-mode=Node,RBAC/);
			assert.doesNotMatch(causes[0]?.action ?? '', /anonymous/i);
		});

		it(`keeps anonymous requests off except for the probes, with ${route}`, () => {
			const { causes } = judge(`anonymous-auth-${route}`, text => text);
			assert.match(causes[0]?.action ?? '', /reach only the health checks/);
			assert.doesNotMatch(causes[0]?.action ?? '', /remove/i);
		});
	}

	it('only renames a misspelled mode', () => {
		const { causes, findings } = judge('unknown-flag', text =>
			withoutFlags(text, 'authorization-mode').replaceAll('insecure-port', 'authorization-modes'),
		);
		const own = causes.find(({ cause }) => cause === 'host/file-refused');
		assert.match(own?.action ?? '', /^1\) Rename "--authorization-modes" to "--authorization-mode"\.\n/);
		assert.doesNotMatch(own?.action ?? '', /remove/i);
		assert.ok(
			findings.every(
				({ check, location }) => !check.endsWith('authorization-off') || !location?.file.startsWith('cp3'),
			),
		);
	});

	it('removes no security flag that differs from the other nodes, if only the log names it', () => {
		for (const flag of ['authorization-modes', 'authorizer-of-a-vendor']) {
			const { causes } = judge('unknown-flag', text => {
				const recording = JSON.parse(text.replaceAll('insecure-port', flag));
				recording.facts.hosts[0].state.files = [];
				return JSON.stringify(recording);
			});
			const action = causes[0]?.action ?? '';
			assert.match(action, new RegExp(`^1\\) Re(?:name|place) "--${flag}" .*\\n2\\) Restart`));
			assert.doesNotMatch(action, /or remove|Remove this setting/);
		}
	});

	it('judges the file of the kubelet, the flags above it, and the defaults without a file', () => {
		const open = (text: string): string => text.replace('mode: Webhook', 'mode: AlwaysAllow');
		assert.deepEqual(
			withKubelet(() => undefined),
			[],
		);
		assert.deepEqual(
			withKubelet(() => undefined, open),
			['host/kubelet-authorization-off'],
		);
		assert.deepEqual(
			withKubelet(flags => (flags['authorization-mode'] = 'Webhook'), open),
			[],
		);
		assert.deepEqual(
			withKubelet(flags => (flags['anonymous-auth'] = 'true')),
			['host/kubelet-anonymous-access'],
		);
		assert.deepEqual(withKubelet(flags => delete flags['config']).sort(), [
			'host/kubelet-anonymous-access',
			'host/kubelet-authorization-off',
		]);
	});
});
