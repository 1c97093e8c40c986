import { explain } from '../../engine/explain.ts';
import type { Report } from '../../engine/report.ts';
import type { Finding } from '../../model/finding.ts';

/**
 * `calm`: nothing needs a fix, so the state comes first. `beside`: the causes, and beside them the state of etcd, which they
 * are about. `wide`: the causes have the whole width, and the state of etcd is folded below them.
 */
export type Layout = 'calm' | 'beside' | 'wide';

export function chooseLayout(report: Report): Layout {
	const { causes, risks, state } = explain(report);
	const findings = [...causes, ...risks].flatMap(each => each.findings);
	if (causes.length + risks.length === 0) {
		return 'calm';
	}
	const isFailing = state?.reads === 'fail' || state?.writes === 'fail';
	return isFailing || findings.some(involvesEtcd) ? 'beside' : 'wide';
}

export function isCheckOfEtcd(check: string): boolean {
	return /^(?:kubernetes\/(?:etcd-|storage-near-quota)|etcd\/)/.test(check);
}

function involvesEtcd({ check, subject, anchor }: Finding): boolean {
	return (
		isCheckOfEtcd(check) ||
		check === 'kubernetes/api-server-loses-etcd' ||
		subject.kind === 'member' ||
		(subject.kind === 'object' && subject.namespace === 'kube-system' && subject.name.startsWith('etcd-')) ||
		(anchor?.kind === 'flag' && anchor.component === 'etcd')
	);
}
