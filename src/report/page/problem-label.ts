import { t } from '../../base/localize.ts';
import type { Finding } from '../../model/finding.ts';
import type { Anchor, Subject } from '../../model/shapes/place-shape.ts';
import { subjectName } from '../subject.ts';

interface Named {
	readonly title: string;
	readonly anchor?: Anchor;
	readonly findings: readonly Finding[];
}

/** A cause or findings for a narrow row, the object first: "shop/checkout keeps restarting". */
export function labelProblem({ title, anchor, findings }: Named): string {
	// The findings of such a cause are also about the peers that miss its member.
	if (anchor?.kind === 'flag' && anchor.component === 'etcd' && anchor.member !== undefined) {
		const ofMembers = findings.filter(({ subject }) => subject.kind === 'member');
		const first = ofMembers.find(({ subject }) => subjectName(subject) === anchor.member);
		const alike = new Set(
			ofMembers.filter(({ check }) => check === first?.check).map(({ subject }) => subjectName(subject)),
		);
		return t('{0}: {1}', addCount(anchor.member, alike.size), title);
	}
	const lowest = Math.min(...new Set(findings.map(({ subject }) => rankSubject(subject))));
	const own = findings.filter(({ subject }) => subject.kind !== 'cluster' && rankSubject(subject) === lowest);
	const names = [
		...new Set(own.map(({ subject }) => (subject.kind === 'object' ? nameObject(subject) : subjectName(subject)))),
	];
	const name = anchor?.kind === 'object-field' ? nameObject(anchor) : names[0];
	if (name === undefined) {
		return title;
	}
	if (names.length > 1 && names.includes(name)) {
		return t('{0}: {1}', addCount(name, names.length), title);
	}
	// The kubelet also gives this reason to a container that ends without an error.
	const isRestarting = name === names[0] && own.some(({ data }) => data?.['reason'] === 'CrashLoopBackOff');
	return isRestarting ? t('{0} keeps restarting', name) : t('{0}: {1}', name, title);
}

function addCount(name: string, all: number): string {
	return all > 1 ? `${name} +${all - 1}` : name;
}

const workloadKinds = ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Job', 'CronJob'];

/** What others depend on comes first. */
function rankSubject(subject: Subject): number {
	if (subject.kind !== 'object') {
		return subject.kind === 'member' ? 0 : subject.kind === 'file' ? 5 : 6;
	}
	if (subject.namespace === undefined) {
		return 1;
	}
	if (!workloadKinds.includes(subject.kindName)) {
		return 4;
	}
	return subject.namespace === 'kube-system' ? 2 : 3;
}

function nameObject({ namespace, name }: { readonly namespace?: string; readonly name: string }): string {
	return namespace === undefined || namespace === 'kube-system' ? name : `${namespace}/${name}`;
}
