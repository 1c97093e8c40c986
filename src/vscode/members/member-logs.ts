import { Range, ThemeIcon, window, workspace, type Uri } from 'vscode';
import { readMemberLog } from '../../app/browse/member-log.ts';
import type { EtcdPod } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import { memberLabel } from '../../report/member-label.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { withDeadline } from '../../base/node/with-deadline.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { withProgress } from '../ui/progress.ts';
import { hostOfMember, logCommands } from './host-commands.ts';
import { demandMember, type FoundMember } from './member-of.ts';
import { podOf } from './member-pods.ts';
import { copyStep, offerSteps, openFileStep, type Step } from './offer-steps.ts';

const readMs = 15_000;

/** The log that was last read of each pod. A document is rendered again without a request. */
const texts = new Map<string, string>();

export async function showMemberLogs(app: App, member?: unknown): Promise<Uri | undefined> {
	return showLogsOf(app, await demandMember(app, member));
}

export function renderLog(query: string): string {
	return texts.get(query) ?? t('Choose "Show Logs" in the menu of the member to read its log.');
}

/** Opens the log of a member's pod, or else offers the ways to get it on its host. */
async function showLogsOf(app: App, found: FoundMember): Promise<Uri | undefined> {
	const { access } = found.cluster;
	const pod = podOf(found.member, found.state.facts);
	if (access.kind !== 'context' || !pod) {
		const host = hostOfMember(found.member, found.state.facts);
		await offerLogSteps(found, t('etcd does not serve its log. Read it on {0}.', host), []);
		return undefined;
	}
	try {
		const text = await readWithProgress(app, access.entry, pod);
		return text === undefined ? undefined : await showLog(app, found, pod, text);
	} catch (error) {
		if (!(error instanceof ExpectedError)) {
			throw error;
		}
		app.log.warn(`${pod.name}: ${error.message}`);
		const retry = {
			label: t('Try Again'),
			iconPath: new ThemeIcon('refresh'),
			detail: error.message,
			take: () => showLogsOf(app, found),
		};
		await offerLogSteps(found, t('The API server did not return the log. Read it on {0}.', pod.node), [retry]);
		return undefined;
	}
}

function offerLogSteps({ member, state }: FoundMember, reason: string, more: readonly Step[]): Promise<void> {
	const host = podOf(member, state.facts)?.node ?? hostOfMember(member, state.facts);
	return offerSteps(t('Logs of {0}', memberLabel(member)), reason, [
		...logCommands().map(command => copyStep(command, host)),
		openFileStep(t('Open Log File…'), t('Quorum marks the lines that show a problem.')),
		...more,
	]);
}

async function readWithProgress(app: App, entry: ContextEntry, pod: EtcdPod): Promise<string | undefined> {
	return withProgress(t('Reading the log of {0}', pod.name), async ({ signal }) => {
		const opened = await (await app.kubernetes.cluster(entry)).open();
		return withDeadline(readMs, [signal], inTime => readMemberLog(opened, pod, inTime));
	});
}

async function showLog(app: App, { cluster }: FoundMember, pod: EtcdPod, text: string): Promise<Uri> {
	const query = JSON.stringify([cluster.key, pod.name]);
	const uri = documentUri('log', `${pod.name} (${cluster.name}).log`, query);
	texts.set(query, text.trim() === '' ? t('The log is empty.') : text);
	app.documents.refresh(uri);
	const document = await workspace.openTextDocument(uri);
	const end = document.lineCount - 1;
	await window.showTextDocument(document, { preview: true, selection: new Range(end, 0, end, 0) });
	return uri;
}
