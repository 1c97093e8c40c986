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
		return addName(title, anchor.member, alike.size);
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
		return addName(title, name, names.length);
	}
	// The kubelet also gives this reason to a container that ends without an error.
	const isRestarting = name === names[0] && own.some(({ data }) => data?.['reason'] === 'CrashLoopBackOff');
	return isRestarting ? t('{0} keeps restarting', name) : addName(title, name, 1);
}

/** The title of a cause can already name the object. */
function addName(title: string, name: string, count: number): string {
	const isNamed = title.split(/[\s,:()，：、（）]+/).some(word => word === name || word === `kube-system/${name}`);
	return isNamed ? title : t('{0}: {1}', count > 1 ? `${name} +${count - 1}` : name, title);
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
