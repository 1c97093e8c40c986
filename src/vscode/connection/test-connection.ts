import { commands, window } from 'vscode';
import type { ConnectionTest, EndpointTest } from '../../connect/test-connection.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { secretsFor } from './ask-secrets.ts';
import { resolvePaths } from './local-paths.ts';
import type { SavedConnection } from './saved-connection.ts';
import { showPreview } from '../documents/show.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { readRunSettings } from '../settings.ts';
import { code, documentOf, literal } from '../../report/markdown-text.ts';
import { dialsFrom } from './host-name.ts';
import { chooseConnection } from '../ui/choose.ts';
import { withProgress } from '../ui/progress.ts';

/** Returns the result of each endpoint. */
export async function testConnection(app: App, cluster?: unknown): Promise<ConnectionTest | undefined> {
	const saved = await chooseConnection(app, cluster);
	return saved && testAndTell(app, saved);
}

/** Tests each endpoint and shows the failed stage with its remedy. */
export async function testAndTell(app: App, saved: SavedConnection): Promise<ConnectionTest | undefined> {
	const secrets = await secretsFor(app, saved);
	if (!secrets) {
		return undefined;
	}
	const title = t('Testing {0}', saved.connection.name);
	const { stageInWords, testConnection: test } = await import('../../connect/test-connection.ts');
	const outcome = await withProgress(title, ({ signal }) =>
		test(resolvePaths(saved), secrets, readRunSettings().timeoutMs, signal),
	);
	if (outcome) {
		outcome.endpoints.forEach(({ endpoint, stage, message }) => app.log.info(`${endpoint}: ${stage}: ${message}`));
		void showResult(app, saved, outcome, stageInWords).catch(error => app.log.bug(error));
	}
	return outcome;
}

async function showResult(
	app: App,
	saved: SavedConnection,
	outcome: ConnectionTest,
	stageInWords: typeof import('../../connect/test-connection.ts').stageInWords,
): Promise<void> {
	const details = t('Details');
	const failed = outcome.endpoints.filter(({ stage }) => stage !== 'passed');
	const [first] = failed;
	const message = first
		? t(
				'{0} of {1} endpoints failed. {2}: {3} ({4}). {5}',
				failed.length,
				outcome.endpoints.length,
				first.endpoint,
				stageInWords(first.stage),
				first.message,
				first.advice ?? '',
			)
		: t('{0}: all endpoints respond ({1}).', saved.connection.name, outcome.endpoints.length);
	const show = first ? window.showErrorMessage : window.showInformationMessage;
	const edit = t('Edit Connection…');
	const chosen = await show(message, details, ...(first ? [edit] : []));
	if (chosen === edit) {
		await commands.executeCommand('quorum.editConnection', saved.key);
	} else if (chosen === details) {
		app.documents.register('test', async () => connectionTestText(saved, outcome, stageInWords));
		await showPreview(app, documentUri('test', t('Test of {0}', saved.connection.name).concat('.md'), saved.key));
	}
}

/** The result as a document: for each endpoint the completed stages and the certificate. */
function connectionTestText(
	{ connection }: SavedConnection,
	{ endpoints, ownCertificate }: ConnectionTest,
	stageInWords: (stage: EndpointTest['stage']) => string,
): string {
	const shown = ({ endpoint, stage, message, advice, certificate, tookMs }: EndpointTest) => [
		`## ${code(endpoint)}`,
		`**${literal(stageInWords(stage))}** (${tookMs} ms): ${literal(message)}`,
		...(advice === undefined ? [] : [`→ ${literal(advice)}`]),
		...(certificate === undefined ? [] : [t('Server certificate: {0}', literal(certificate))]),
	];
	const lines = [
		`# ${t('Connection test: {0}', literal(connection.name))}`,
		t('Quorum connects from {0}.', literal(dialsFrom())),
		...(connection.skipVerify
			? [`⚠ ${t('TLS certificates are not verified: an attacker can impersonate the cluster.')}`]
			: []),
		...(ownCertificate === undefined ? [] : [t('Client certificate: {0}', literal(ownCertificate))]),
		...endpoints.flatMap(shown),
	];
	return documentOf(lines.map(line => [line]));
}
