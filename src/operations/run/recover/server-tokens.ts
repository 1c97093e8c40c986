import { createHash } from 'node:crypto';
import { askHost, forPlan, runScript } from '../../../host/node/ask-host.ts';
import type { HostShell } from '../../../host/node/shell.ts';
import { detectLayout } from '../../../host/state/layout.ts';
import { readTokenSetting } from '../../../host/state/rancher-settings.ts';
import type { HostState } from '../../../model/host.ts';
import { rancherSetting } from '../../../model/rancher.ts';
import { shellCommand } from '../../../base/shell/shell-command.ts';
import { installationOfHost } from '../../../procedures/find-installation.ts';
import type { ServerToken } from '../../recovery/assessment.ts';
import { hashCommand, passwordOf, storedTokenFile } from '../../recovery/rancher-token.ts';

/** The token that a server of K3s or RKE2 is set up with, and the one of its last start. Files of tokens stay on the host. */
export async function readServerTokens(shell: HostShell, state: HostState): Promise<ServerToken[]> {
	const installation = installationOfHost(state);
	if (installation.kind !== 'rancher' || state.rancher?.role !== 'server') {
		return [];
	}
	const named = rancherSetting(state.rancher, 'token-file');
	const files = new Set([...(named === undefined ? [] : [named]), storedTokenFile(installation)]);
	const [source] = state.rancher.settings['token']?.sources ?? [];
	const tokens = await Promise.all([
		...(source && named === undefined ? [inSettings(shell, source.path || source.name)] : []),
		...[...files].map(path => inFile(shell, path)),
	]);
	return tokens.flatMap(({ place, hash }) =>
		hash === undefined ? [] : { place, hasHash: (other: string) => other === hash },
	);
}

interface Hashed {
	readonly place: string;
	/** Undefined if there is no token. */
	readonly hash: string | undefined;
}

async function inFile(shell: HostShell, path: string): Promise<Hashed> {
	const script = `[ ! -s ${shellCommand([path])} ] || { ${hashCommand(path)}; }`;
	return { place: path, hash: /^[\da-f]{12}$/.exec((await runScript(shell, script, [])).trim())?.[0] };
}

async function inSettings(shell: HostShell, place: string): Promise<Hashed> {
	const token = await askHost(shell, forPlan, facts => {
		const { rancher } = detectLayout(facts, undefined);
		return rancher && readTokenSetting(facts, rancher);
	});
	return { place, hash: token ? createHash('sha256').update(passwordOf(token)).digest('hex').slice(0, 12) : undefined };
}
