import { Disposable, lm, type PreparedToolInvocation } from 'vscode';
import { t } from '../../base/localize.ts';
import type { DiagnosisTarget } from '../../mcp/tool.ts';
import { toolNames } from '../../mcp/tool-names.ts';
import type { App } from '../app.ts';

/** Registers the tools of `quorum mcp` for the editor's assistant. They are loaded on first use. */
export function registerLanguageModelTools(app: App): Disposable {
	return Disposable.from(
		...toolNames.map(name =>
			lm.registerTool<DiagnosisTarget>(`quorum_${name}`, {
				prepareInvocation: ({ input }) => (name === 'diagnose' ? confirmation(input) : undefined),
				invoke: async ({ input }, token) => (await import('./run-tool.ts')).runTool(app, name, input, token),
			}),
		),
	);
}

/** Asks the user to approve the cluster that the model selected. The tool rejects input with several clusters. */
function confirmation({ endpoints, connection, context }: DiagnosisTarget): PreparedToolInvocation | undefined {
	const target = connection ?? context ?? endpoints;
	return target === undefined
		? undefined
		: {
				invocationMessage: t('Diagnosing {0}', String(target)),
				confirmationMessages: {
					title: t('Connect to {0}?', String(target)),
					message: t('Quorum connects to the cluster and reads its state. It changes nothing.'),
				},
			};
}
