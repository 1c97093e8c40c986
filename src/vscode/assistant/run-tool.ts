import { LanguageModelTextPart, LanguageModelToolResult, Uri, type CancellationToken } from 'vscode';
import { messageOf, ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readText } from '../../base/node/read-file.ts';
import type { Report } from '../../engine/diagnose.ts';
import type { DiagnosisTarget } from '../../mcp/tool.ts';
import type { ToolName } from '../../mcp/tool-names.ts';
import { tools } from '../../mcp/tools/index.ts';
import type { App } from '../app.ts';
import { secretsFor } from '../connection/ask-secrets.ts';
import { editorHost, runDiagnosis } from '../diagnosis/diagnose.ts';
import { diagnoseContext } from '../kubernetes/diagnose-context.ts';
import { readRunSettings } from '../settings.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';

/** Runs a tool for the assistant, which gets the message of an error. */
export async function runTool(
	app: App,
	name: ToolName,
	input: unknown,
	token: CancellationToken,
): Promise<LanguageModelToolResult> {
	const host = editorHost(app, { report: () => undefined }, token);
	try {
		const answer = await tools[name].run(input, {
			version: app.version,
			signal: host.signal,
			settings: readRunSettings().checks,
			readChecks: () => readText(Uri.joinPath(app.extensionUri, 'docs', 'checks.md').fsPath),
			diagnose: async target => {
				const report = await diagnose(app, target, host);
				if (!report) {
					throw new ExpectedError(t('The diagnosis was canceled.'));
				}
				return report;
			},
		});
		return new LanguageModelToolResult([new LanguageModelTextPart(JSON.stringify(answer))]);
	} catch (error) {
		if (!(error instanceof ExpectedError)) {
			app.log.bug(error);
		}
		throw new ExpectedError(withoutSecretsIn(messageOf(error)));
	}
}

/** Diagnoses saved connections and contexts like the buttons, so that the report also appears in the sidebar. */
async function diagnose(
	app: App,
	{ connection: name, context, recording, endpoints = [], cacert, cert, key }: DiagnosisTarget,
	host: ReturnType<typeof editorHost>,
): Promise<Report | undefined> {
	if (context !== undefined) {
		return diagnoseContext(app, context);
	}
	if (name !== undefined) {
		const saved = await app.connections.find(name);
		if (!saved) {
			throw new ExpectedError(t('Connection "{0}" not found.', name));
		}
		const secrets = await secretsFor(app, saved);
		return secrets && (await runDiagnosis(app, saved, secrets, false))?.report;
	}
	const { checks: settings, ...limits } = readRunSettings();
	const options = { ...limits, settings, deep: false, only: [] };
	if (recording !== undefined) {
		return (await (await import('../../app/runs/replay.ts')).replayFile(recording, options)).report;
	}
	const connection = {
		name: '',
		endpoints,
		...(cacert !== undefined && { caFile: cacert }),
		...(cert !== undefined && { certFile: cert }),
		...(key !== undefined && { keyFile: key }),
	};
	const { diagnoseCluster } = await import('../../app/diagnose.ts');
	return (await diagnoseCluster(connection, {}, [], options, host)).report;
}
