import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { findings } from '../../unit/config/lint-of.ts';
import { kubeadmOf } from './oracle.ts';

/** The phases in the help of a command, where a subphase starts with a slash. */
function readPhases(help: string): string[] {
	let parent = '';
	return [...(help.split('```')[1] ?? '').matchAll(/^ *([\w/-]+)/gm)].map(([, name = '']) =>
		name.startsWith('/') ? parent + name : (parent = name),
	);
}

for (const minor of ['1.30', '1.36', '1.38'] as const) {
	describe(`what kubeadm ${minor} prints`, () => {
		let run: (...args: string[]) => string;
		before(async () => {
			const kubeadm = await kubeadmOf(minor);
			run = (...args) => execFileSync(kubeadm, args, { encoding: 'utf8', stdio: 'pipe', timeout: 30_000 });
		});

		const commands = [
			['init'],
			['join'],
			['reset'],
			['upgrade', 'node'],
			...(minor !== '1.30' ? [['upgrade', 'apply']] : []),
		];
		for (const [command = '', section] of commands) {
			it(`as phases of ${command} ${section ?? ''} can be skipped`, () => {
				const phases = readPhases(run(command, ...(section ? [section] : []), '--help'));
				const skipPhases = [...phases, 'no-such-phase'];
				const kind = command.replace(/^./, first => first.toUpperCase()) + 'Configuration';
				const fields = section ? { [section]: { skipPhases } } : { skipPhases };
				const text = JSON.stringify({ apiVersion: 'kubeadm.k8s.io/v1beta4', kind, ...fields });
				const found = findings(text, { kubernetes: `${minor}.0` }).filter(
					({ check }) => check === 'config/field-value-invalid',
				);
				assert.ok(phases.length >= 3);
				assert.deepEqual(
					found.map(({ message }) => message),
					['kubeadm has no phase "no-such-phase".'],
				);
			});
		}

		it('as defaults has sample values, and no other problem', () => {
			const findFields = (...args: string[]) =>
				findings(run('config', 'print', ...args), { kubernetes: `${minor}.0` })
					.filter(({ severity, check }) => severity !== 'info' && check !== 'config/api-version-unsupported')
					.map(({ check, anchor }) => `${check} ${anchor?.kind === 'field' ? anchor.path.at(-1) : ''}`);
			assert.deepEqual(
				findFields('init-defaults', '--component-configs', 'KubeletConfiguration,KubeProxyConfiguration'),
				['config/sample-value-kept advertiseAddress', 'config/sample-value-kept token'],
			);
			assert.deepEqual(findFields('join-defaults'), ['config/sample-value-kept apiServerEndpoint']);
		});
	});
}
