import { commands, ThemeIcon, type Uri } from 'vscode';
import { memberLabel } from '../../report/member-label.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { openMemberManifest as openManifest } from './member-manifest.ts';
import { hostOfMember, manifestCommands } from './host-commands.ts';
import { demandMember } from './member-of.ts';
import { copyStep, offerSteps } from './offer-steps.ts';

/** Opens the file or the pod of a member, or else offers the ways to get its manifest. */
export async function openMemberManifest(app: App, target?: unknown): Promise<Uri | undefined> {
	const { cluster, state, member } = await demandMember(app, target);
	const uri = await openManifest(app, cluster.key, member);
	if (uri) {
		return uri;
	}
	const host = hostOfMember(member, state.facts);
	const choose = {
		label: t('Choose Files of This Cluster…'),
		iconPath: new ThemeIcon('go-to-file'),
		take: async () => {
			await commands.executeCommand('quorum.chooseClusterFiles', cluster.key);
			return openManifest(app, cluster.key, member);
		},
	};
	await offerSteps(
		t('Manifest of {0}', memberLabel(member)),
		t('No file is known for this member. Choose one, or read it on {0}.', host),
		[choose, ...manifestCommands().map(command => copyStep(command, host))],
	);
	return undefined;
}
