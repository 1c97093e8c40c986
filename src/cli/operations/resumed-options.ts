import { withoutVariables } from '../connection-of.ts';
import type { SudoFlags } from '../login/login-options.ts';
import type { OperationFlags } from './flags.ts';

export type ResumeFlags = OperationFlags & SudoFlags & { readonly hosts?: string };

/** Options that are also needed to resume a plan. */
const resumedFlags = [
	...(['endpoints', 'discoverySrv', 'connection', 'kubeconfig', 'context', 'cacert', 'cert', 'key'] as const),
	...([
		'discoverySrvName',
		'insecureDiscovery',
		'insecureTransport',
		'passphraseFile',
		'user',
		'passwordFile',
		'serverName',
		'insecureSkipTlsVerify',
		'hosts',
		'unlock',
		'yes',
		'cluster',
	] as const),
];

export function resumedOptions(given: ResumeFlags): string[] {
	// As options, the values of variables would override a saved connection.
	const flags = given.connection === undefined ? given : withoutVariables(given);
	return resumedFlags.flatMap(name => {
		const value = name === 'user' ? flags.user?.replace(/:.*/s, '') : flags[name];
		const option = `--${name.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)}`;
		if (value === false) {
			return name.startsWith('insecure') ? [`${option}=false`] : [];
		}
		return value === undefined ? [] : value === true ? [option] : [option, value];
	});
}
