import { Disposable, lm } from 'vscode';
import type { DiagnosisTarget } from '../../mcp/tool.ts';
import { toolNames } from '../../mcp/tool-names.ts';
import type { App } from '../app.ts';

/** Registers the tools of `quorum mcp` for the editor's assistant. They are loaded on first use. */
export function registerLanguageModelTools(app: App): Disposable {
	return Disposable.from(
		...toolNames.map(name =>
			lm.registerTool<DiagnosisTarget>(`quorum_${name}`, {
				prepareInvocation: async ({ input }) => (await import('./run-tool.ts')).confirmation(input),
				invoke: async ({ input }, token) => (await import('./run-tool.ts')).runTool(app, name, input, token),
			}),
		),
	);
}
