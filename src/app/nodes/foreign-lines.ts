import { findingsOf, type Report } from '../../engine/report.ts';
import type { Machine } from '../../host/analysis/machine.ts';
import { staticComponents } from '../../kubernetes/analysis/pods.ts';
import { findingKey, type Finding, type Location } from '../../model/finding.ts';
import { hostFileName } from '../../model/host.ts';
import { etcdFlagsOf } from '../../model/rancher.ts';

/** An anchor need not name its node. The same line on another node is not the place of a finding, so it then has none. */
export function dropForeignLines(placed: Report, judged: Report, machines: readonly Machine[]): Report {
	const owners = new Map(
		machines.flatMap(each => each.state.files.map(({ path }) => [hostFileName(each, path), each])),
	);
	const drop = <T extends { readonly location?: Location }>(item: T, findings: readonly Finding[]): T => {
		const { location, ...rest } = item;
		const owner = location && owners.get(location.file);
		const answers = owner ? findings.flatMap(finding => isOfHost(finding, owner) ?? []) : [];
		// Safe because `location` is optional.
		return answers.length > 0 && !answers.includes(true) ? (rest as T) : item;
	};
	const byKey = new Map(findingsOf(judged).map(finding => [findingKey(finding), finding]));
	const causes = (placed.causes ?? []).map((cause, index) => {
		const findings = cause.explains.flatMap(key => byKey.get(key) ?? []);
		return judged.causes?.[index]?.location ? cause : drop(cause, findings);
	});
	const verdicts = placed.verdicts.map(({ check, verdict }) => ({
		check,
		verdict:
			verdict.kind === 'failed' ? { ...verdict, findings: verdict.findings.map(each => drop(each, [each])) } : verdict,
	}));
	return { ...placed, verdicts, causes };
}

/** Undefined unless the finding is about a named member or a static pod, and the host shows its own name. */
function isOfHost({ subject }: Finding, { state }: Machine): boolean | undefined {
	if (subject.kind === 'member') {
		const own = etcdFlagsOf(state)['name'];
		return own && subject.name ? own === subject.name : undefined;
	}
	if (subject.kind !== 'object' || subject.kindName !== 'Pod' || subject.namespace !== 'kube-system') {
		return undefined;
	}
	const program = staticComponents.find(each => subject.name.startsWith(`${each}-`));
	return program && state.nodeName ? subject.name === `${program}-${state.nodeName}` : undefined;
}
