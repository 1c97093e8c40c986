import { resolve } from 'node:path';
import {
	LanguageModelTextPart,
	LanguageModelToolResult,
	Uri,
	type CancellationToken,
	type PreparedToolInvocation,
} from 'vscode';
import type { DiagnosisSource } from '../../app/sources/source.ts';
import { messageOf, ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readText } from '../../base/node/read-file.ts';
import type { Report } from '../../engine/diagnose.ts';
import type { DiagnosisTarget } from '../../mcp/tool.ts';
import type { ToolName } from '../../mcp/tool-names.ts';
import { tools } from '../../mcp/tools/index.ts';
import type { App } from '../app.ts';
import { prepareDiagnosis } from '../connection/diagnose-connection.ts';
import { diagnoseInEditor } from '../diagnosis/diagnose-in-editor.ts';
import { recordingKey } from '../diagnosis/replay-recording.ts';
import { runDiagnosis } from '../diagnosis/run-diagnosis.ts';
import { openManifests } from '../files/manifests.ts';
import { diagnoseContext } from '../kubernetes/diagnose-context.ts';
import { readRunSettings } from '../settings.ts';
import { withoutSecretsIn } from '../../base/secrets.ts';
import { signalOf } from '../ui/progress.ts';
import { createEvidenceHost } from './editor-evidence.ts';

/** Runs a tool for the assistant, which gets the message of an error. */
export async function runTool(
	app: App,
	name: ToolName,
	input: unknown,
	token: CancellationToken,
): Promise<LanguageModelToolResult> {
	const signal = signalOf(token);
	try {
		const answer = await tools[name].run(input, {
			...createEvidenceHost(app),
			version: app.version,
			signal,
			settings: readRunSettings().checks,
			readChecks: () => readText(Uri.joinPath(app.extensionUri, 'docs', 'checks.md').fsPath),
			diagnose: async target => {
				const report = await diagnoseTarget(app, target, signal);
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
async function diagnoseTarget(app: App, target: DiagnosisTarget, signal: AbortSignal): Promise<Report | undefined> {
	const { connection: name, context, recording, endpoints = [] } = target;
	if (context !== undefined) {
		return diagnoseContext(app, context);
	}
	if (name !== undefined) {
		const saved = await app.connections.find(name);
		if (!saved) {
			throw new ExpectedError(t('Connection "{0}" not found.', name));
		}
		const diagnosis = await prepareDiagnosis(app, saved);
		return diagnosis && (await runDiagnosis(app, diagnosis))?.report;
	}
	const key = recording === undefined ? `endpoints:${endpoints.join()}` : recordingKey(Uri.file(resolve(recording)));
	const manifests = await openManifests(app, key);
	const run = await diagnoseInEditor(app, toSource(target), manifests, { signal });
	const kind = recording === undefined ? 'connection' : 'recording';
	return (await manifests.place(run, { key, name: '', kind, skipVerify: run.skipVerify })).report;
}

function toSource({ recording, endpoints = [], cacert, cert, key }: DiagnosisTarget): DiagnosisSource {
	if (recording !== undefined) {
		return { kind: 'recording', path: recording };
	}
	const connection = {
		name: '',
		endpoints,
		...(cacert !== undefined && { caFile: cacert }),
		...(cert !== undefined && { certFile: cert }),
		...(key !== undefined && { keyFile: key }),
	};
	return { kind: 'endpoints', connection, secrets: {} };
}

/** Asks the user to approve the cluster that the model selected. The tool rejects input with several clusters. */
export function confirmation({ endpoints, connection, context }: DiagnosisTarget): PreparedToolInvocation | undefined {
	const target = connection ?? context ?? endpoints;
	return target === undefined
		? undefined
		: {
				invocationMessage: t('Reading {0}', String(target)),
				confirmationMessages: {
					title: t('Connect to {0}?', String(target)),
					message: t('Quorum connects to the cluster and reads its state. It changes nothing.'),
				},
			};
}
