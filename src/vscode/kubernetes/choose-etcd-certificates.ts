import { commands, window } from 'vscode';
import type { EtcdFiles } from '../../etcd/connection/connection.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { browseFile } from '../connection/browse-file.ts';
import { askText, isLeft } from '../connection/steps.ts';
import { takeSteps, type Step } from '../connection/take-steps.ts';
import { etcdFilesOf, rememberEtcdFiles } from '../settings.ts';
import { chooseContext } from './choose-context.ts';

type Draft = Record<keyof EtcdFiles, string>;

/** Prompts for CA, certificate, and key, and saves their paths. An empty path removes them. */
export async function chooseEtcdCertificates(app: App, cluster?: unknown): Promise<EtcdFiles | undefined> {
	const entry = await chooseContext(app, cluster);
	if (!entry) {
		return undefined;
	}
	const known = etcdFilesOf(entry);
	const draft = { caFile: '', certFile: '', keyFile: '', ...known };
	const chosen = await takeSteps(t('etcd certificates for {0}', entry.context.name), steps, draft);
	if (chosen === undefined) {
		return known;
	}
	const files = chosen.certFile === forgotten ? undefined : chosen;
	await rememberEtcdFiles(entry, files);
	const { name } = entry.context;
	const message =
		files === undefined
			? t('The etcd certificates for {0} were removed.', name)
			: t('Saved. Quorum uses these certificates for the etcd of {0} if you allow access to it.', name);
	app.log.info(message);
	const isUnused = files !== undefined && (await app.kubernetes.etcdOf(entry)).options().route !== 'direct';
	void window
		.showInformationMessage(message, ...(isUnused ? [t('Allow Access to etcd…')] : []))
		.then(chosen => chosen && commands.executeCommand('quorum.allowEtcdAccess', entry.key));
	return files;
}

/** Marks an empty first answer, so that the other steps are skipped. */
const forgotten = '-';

const steps: readonly Step<Draft>[] = [
	step('certFile', () => t('Client certificate for etcd (PEM file). Leave empty to remove the saved certificates.')),
	step('keyFile', () => t('Private key for the client certificate')),
	step('caFile', () => t('CA certificate that signed the etcd server certificates, such as etcd/ca.crt')),
];

function step(field: keyof Draft, prompt: () => string): Step<Draft> {
	return {
		applies: draft => field === 'certFile' || draft.certFile !== forgotten,
		ask: async (draft, place) => {
			const answer = await askText(place, { prompt: prompt(), value: draft[field], browse: browseFile });
			const isForgotten = field === 'certFile' && answer === '';
			return isLeft(answer) ? answer : { ...draft, [field]: isForgotten ? forgotten : answer };
		},
	};
}
