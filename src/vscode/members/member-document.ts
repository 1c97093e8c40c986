import { CodeLens, Range, type Uri } from 'vscode';
import { findingsOf } from '../../engine/report.ts';
import { isAboutMember, memberLabel } from '../../report/member-label.ts';
import { t } from '../../base/localize.ts';
import { plain } from '../../base/plain.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { asOf } from '../ui/time.ts';
import { memberDetails } from './member-details.ts';
import { findMember, memberTargetOf, type FoundMember } from './member-of.ts';

export function memberUri({ cluster, member }: FoundMember): Uri {
	const title = `${memberLabel(member)} (${cluster.name}).yaml`;
	return documentUri('member', title, JSON.stringify(memberTargetOf(cluster.key, member)));
}

export async function renderMember(app: App, query: string): Promise<string> {
	const found = await findMember(app, JSON.parse(query));
	if (!found) {
		return `# ${t('This member is not known. Select a member in the Clusters view.')}\n`;
	}
	const { cluster, state, member } = found;
	const { health, run, facts } = state;
	const findings = run ? findingsOf(run.report).filter(finding => isAboutMember(finding, member)) : [];
	const head = `${cluster.name}: ${health.short}, ${asOf(health.at ?? Date.now())}`;
	return `# ${plain(head, 200)}\n${memberDetails(member, facts, findings)}`;
}

/** The commands of the member's menu, above its details. */
export async function memberLenses(app: App, query: string): Promise<CodeLens[]> {
	const target: unknown = JSON.parse(query);
	const kind = (await findMember(app, target))?.cluster.access.kind;
	const commands = [
		{ command: 'quorum.openMemberManifest', title: t('Open Manifest') },
		{ command: 'quorum.showLogs', title: t('Show Logs') },
		{ command: 'quorum.copyEndpoint', title: t('Copy Endpoint') },
		...(kind === 'report' || kind === 'bundle'
			? []
			: [{ command: 'quorum.operateMember', title: t('Run Maintenance…') }]),
	];
	return kind ? commands.map(each => new CodeLens(new Range(0, 0, 0, 0), { ...each, arguments: [target] })) : [];
}
