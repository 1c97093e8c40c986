import { memoize } from '../../base/memoize.ts';
import { isSecretName, withoutSecretsIn } from '../../base/secrets.ts';
import type { Report } from '../../engine/diagnose.ts';
import type { ConfigDocument, ConfigNode } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';

/** Shorter values are words such as `none`, which must stay readable in messages. */
const shortestSecret = 6;

/** Removes secrets in these documents from a report: passwords in URLs, and values of secret fields. */
export function withoutDocumentSecrets(report: Report, documents: readonly ConfigDocument[]): Report {
	const byId = new Map(documents.map(each => [each.id, each]));
	const clean = (finding: Finding): Finding => {
		// Searches only the finding's own document: all documents of a large folder would take minutes.
		const document = finding.subject.kind === 'file' ? byId.get(finding.subject.document) : undefined;
		const secrets = document ? secretsOf(document) : documents.flatMap(secretsOf);
		return { ...finding, message: withoutSecretsIn(finding.message, secrets) };
	};
	const verdicts = report.verdicts.map(each =>
		each.verdict.kind === 'failed'
			? { ...each, verdict: { ...each.verdict, findings: each.verdict.findings.map(clean) } }
			: each,
	);
	return { ...report, verdicts };
}

/** Cached, because an edit changes only one document. */
export const secretsOf = memoize(({ root, withBranches = root }: ConfigDocument): readonly string[] => [
	...new Set(secretsIn(withBranches)),
]);

function* secretsIn(node: ConfigNode): Generator<string> {
	if (node.kind === 'map') {
		const textOf = (key: string) => node.entries.find(each => each.key === key)?.value;
		yield* secretOf(textOf('name'), textOf('value'));
		for (const { key, value } of node.entries) {
			yield* isSecretName(key) && value.kind === 'scalar' ? long(value.text) : secretsIn(value);
		}
	} else if (node.kind === 'list') {
		for (const [index, item] of node.items.entries()) {
			const [, flag = '', value] = item.kind === 'scalar' ? (/^--?([\w-]+)(?:=(.*))?$/s.exec(item.text) ?? []) : [];
			const next = node.items[index + 1];
			yield* value === undefined ? secretsIn(item) : isSecretName(flag) ? long(value) : [];
			yield* value === undefined && isSecretName(flag) && next?.kind === 'scalar' ? long(next.text) : [];
		}
	}
}

/** For a name and value in two separate fields. */
function secretOf(name: ConfigNode | undefined, value: ConfigNode | undefined): readonly string[] {
	return name?.kind === 'scalar' && value?.kind === 'scalar' && isSecretName(name.text) ? long(value.text) : [];
}

function long(text: string): readonly string[] {
	return text.length < shortestSecret ? [] : [text];
}
