import { Range, Uri, window } from 'vscode';
import type { App } from '../app.ts';
import { findingsNow, editorLocationOf } from '../live-diagnostics.ts';
import { groupFindings, type Found } from '../tree/finding-groups.ts';
import { FindingNode } from '../tree/finding-node.ts';

/** Shows the line that causes a finding, or else the status document of its cluster. Default: the most urgent one. */
export default async function showFinding(
	app: App,
	node?: unknown,
	...position: readonly unknown[]
): Promise<Uri | undefined> {
	// A link in the cluster page contains the file and the zero-based position.
	if (typeof node === 'string') {
		const [line = 0, column = 0, endLine = line, endColumn = column] = position.map(Number);
		return show(Uri.parse(node), new Range(line, column, endLine, endColumn));
	}
	const found = node instanceof FindingNode ? node : mostUrgent(app);
	if (!found) {
		return undefined;
	}
	const { run, finding } = found;
	const now = await findingsNow(run);
	const same = now.find(({ check, message }) => check === finding.check && message === finding.message);
	const { uri, range } = editorLocationOf(run, same ?? finding);
	return show(uri, range);
}

/** Of all clusters, the first finding on a line of a file, in the order of the Findings view. */
function mostUrgent({ session }: App): Found | undefined {
	return groupFindings(session.all(), 'cause', '')
		.flatMap(({ found }) => found)
		.find(({ finding }) => finding.location);
}

async function show(uri: Uri, selection: Range): Promise<Uri> {
	await window.showTextDocument(uri, { selection });
	return uri;
}
