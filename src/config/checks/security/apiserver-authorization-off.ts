import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { configCheck, isWhole } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, sitesAt, type Site } from '../../analysis/config-tree.ts';
import { describeMissingMode, judgeAuthorizers, lacksAuthorizationMode } from '../../analysis/open-access.ts';
import { componentKinds, apiServersOf, settingOf, type Component } from '../../schema/components.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';

const usualModes = 'Node,RBAC';

/**
 * With the mode AlwaysAllow, every user and every pod can read all Secrets and change anything, whatever other modes are
 * listed. It is the default of kube-apiserver. kubeadm sets Node and RBAC, unless an argument replaces them.
 */
export default configCheck({
	id: 'config/apiserver-authorization-off',
	title: 'API server authorizes every request',
	remedy: 'Set authorization-mode to Node,RBAC. Clients without a role are then denied.',
	severity: 'error',
	kinds: [...componentKinds, 'apiserver/AuthorizationConfiguration'],
	*each(root, around) {
		if (root.document.kind === 'apiserver/AuthorizationConfiguration') {
			yield* judgeFile(root);
		}
		for (const server of apiServersOf(root, around)) {
			yield* judgeFlags(server);
		}
	},
});

function* judgeFile(root: Site): Generator<Problem> {
	const types = sitesAt(root, ['authorizers', '*', 'type']).flatMap(site => scalarOf(site) ?? []);
	const open = judgeAuthorizers(types.map(({ text }) => text));
	const site = types.find(({ text }) => text === 'AlwaysAllow');
	if (open && site) {
		const remedy = t('Replace this authorizer with Node and RBAC. Clients without a role are then denied.');
		yield problemAt(site, open.message, { severity: open.severity, remedy });
	}
}

/** The values of a repeated flag add up. */
function* judgeFlags(server: Component): Generator<Problem> {
	const { root, settings } = server;
	const own = settings.filter(({ flag }) => flag === 'authorization-mode');
	const modes = own.flatMap(({ text = '' }) => text.split(',').filter(mode => mode !== ''));
	const isEmpty = own.length > 0 && own.every(({ text }) => text === '') && !settingOf(server, 'authorization-config');
	const open = isEmpty ? describeMissingMode() : judgeAuthorizers(modes);
	const marked = own.find(({ text }) => text?.includes('AlwaysAllow')) ?? own[0];
	if (open && marked) {
		const isPlain = own.length === 1 && modes.every(mode => /^(?:Node|RBAC|AlwaysAllow)$/.test(mode));
		const fix = isPlain ? flagFix(t('Use "{0}"', usualModes), server, marked, marked.flag, usualModes) : undefined;
		const remedy = isPlain
			? undefined
			: t('Replace AlwaysAllow with Node and RBAC. Clients without a role are then denied.');
		yield problemAt(marked.site, open.message, { severity: open.severity, fix, remedy });
		return;
	}
	// A word that is not a flag can be a mistyped one, and stops the start.
	const isComplete = !server.isPartial && server.others.length === 0 && isWhole(root.document);
	const start = isComplete && !root.document.withBranches ? fieldAt(root, ...server.home) : undefined;
	if (start && lacksAuthorizationMode(settings.map(({ flag }) => flag))) {
		yield problemAt(start, describeMissingMode().message);
	}
}
