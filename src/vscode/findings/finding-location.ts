import { Location, Range, workspace } from 'vscode';
import { memoize } from '../../base/memoize.ts';
import { locatorOf } from '../../config/parse/locate-in-object.ts';
import { objectOfProblem } from '../../kubernetes/analysis/object-of-finding.ts';
import type { Finding, Location as FileLocation } from '../../model/finding.ts';
import { referenceOf, type KubeObject } from '../../model/kubernetes.ts';
import { statusUri } from '../documents/show.ts';
import { statusDocumentOf } from '../documents/status-document.ts';
import { seenObjectText } from '../documents/seen-object.ts';
import { objectUri } from '../kubernetes/object-document.ts';
import type { SessionRun } from '../session.ts';
import { fileUriOf } from '../nodes/host-document.ts';

/** Objects that are parsed although they are not open. The markers of the others get their line when they are opened. */
const maxParsed = 100;

type Locator = ReturnType<typeof locatorOf>;

const locatorOfSeen = memoize((object: KubeObject): Locator => locatorOf(seenObjectText(object, '')));

/** Finds the line of each finding of a run: in a file of the cluster, else in its object, else in the status document. */
export function finderOf(run: SessionRun): (finding: Finding) => Location {
	const open = new Map(workspace.textDocuments.map(document => [document.uri.toString(), document]));
	const locators = new Map<KubeObject, Locator>();
	const inObject = (object: KubeObject, finding: Finding): Location => {
		const uri = objectUri({ cluster: run.source.key, object: referenceOf(object) });
		const text = open.get(uri.toString())?.getText();
		if (!locators.has(object) && (text !== undefined || locators.size < maxParsed)) {
			locators.set(object, text === undefined ? locatorOfSeen(object) : locatorOf(text));
		}
		const location = locators.get(object)?.(finding);
		return new Location(uri, location ? rangeOf(location) : new Range(0, 0, 0, 0));
	};
	return finding => {
		const file = fileUriOf(run, finding.location?.file ?? '');
		if (finding.location && file !== undefined) {
			return new Location(file, rangeOf(finding.location));
		}
		const object = objectOfProblem(finding, run.collected.facts);
		return object ? inObject(object, finding) : statusLocation(run, statusDocumentOf(run).lineOfFinding(finding));
	};
}

export function statusLocation(run: SessionRun, line: number): Location {
	const content = statusDocumentOf(run).lines[line] ?? '';
	return new Location(statusUri(run), new Range(line, content.search(/\S|$/), line, content.length));
}

export function rangeOf({ line, column, endLine, endColumn }: FileLocation): Range {
	return new Range(line - 1, column - 1, endLine - 1, endColumn - 1);
}
