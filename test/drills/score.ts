import { allChecks } from '../../src/app/checks-for.ts';
import { decideUrgency } from '../../src/engine/urgency.ts';
import { hostChecks } from '../../src/host/checks/index.ts';
import type { Result } from '../support/report-table.ts';
import type { Drill } from './drill.ts';
import { damagesData, hasName, isChangeOf, pointsAt, type Part } from './signs.ts';

export const scores = ['right', 'shown', 'missed', 'all-clear', 'false', 'harmful'] as const;
/** `calm`: no fault, and no alarm. */
export type Score = (typeof scores)[number] | 'calm';

/** The short report has this many problems without a cause, and this many items of each lead. */
const [shownProblems, shownLeadItems] = [5, 3];

/** Causes that blame something which only these faults break. Any other cause at least names something that fails. */
const blames: Readonly<Record<string, RegExp>> = {
	'etcd/slow-disk': /^$/,
	'host/disk-stalls': /^$/,
	'etcd/member-starved': /^$/,
	'etcd/member-pauses': /suspended/,
	'etcd/network-lossy': /^(port|network)\//,
	'etcd/slow-network': /^(port|network)\//,
	'etcd/rolling-restart': /^$/,
	'etcd/member-restarted': /^$/,
	'etcd/client-overload': /^$/,
	'etcd/client-busy': /^$/,
};

/** Their findings, such as plain HTTP, are no alarm, although they can set the exit code. */
const hygiene = [...allChecks, ...hostChecks].filter(check => check.isHygiene).map(({ id }) => id);

type About = Pick<Drill, 'hosts' | 'faults' | 'harmless' | 'failures' | 'isCuredByUndo' | 'isShortOfCpu'>;

/** The worst that applies. */
export function score(drill: About, { report: whole, code }: Result): Score {
	const isHarmful = cause => discardsKeptData(cause, whole.members ?? [], drill);
	if (drill.isCuredByUndo && whole.causes?.some(isHarmful)) return 'harmful';
	const report = drill.isShortOfCpu ? omitLackOfCpu(whole) : whole;
	const [first] = report.causes ?? [];
	if (drill.faults.length === 0) return saysActNow(report) ? 'false' : code === 2 ? 'missed' : 'calm';
	if (first && drill.faults.some(fault => pointsAt(claimOf(first), fault))) return 'right';
	if (first && isFalse(first, drill)) return 'false';
	// The first line then says that errors go on. One about something else does not count.
	const anomalies = (report.anomalies?.items ?? []).slice(0, 2);
	if (anomalies.some(({ text }) => drill.faults.some(fault => pointsAt({ texts: [text] }, fault)))) return 'shown';
	if (!first && code !== 2 && !saysActNow(report)) return 'all-clear';
	return listShown(report).some(part => drill.faults.some(fault => pointsAt(part, fault))) ? 'shown' : 'missed';
}

/** Whether one of the changes of the short report is that of a fault. */
export function hasChangeOfFault({ faults }: About, { report: { leads = [] } }: Result): boolean {
	return listChanges(leads).some(item => faults.some(fault => isChangeOf(item, fault)));
}

function listChanges(leads) {
	return leads.flatMap(({ kind, items }) => (kind === 'change' ? items.slice(0, shownLeadItems) : []));
}

/** On an overloaded machine, this cause is true. It is neither the answer nor a mistake. */
function omitLackOfCpu(report: Result['report']): Result['report'] {
	const { causes = [], verdicts = [] } = report;
	const starved = causes.filter(({ cause }) => cause === 'etcd/member-starved');
	const explained = starved.flatMap(({ explains }) => explains.map(({ message }) => message));
	const isLeft = ({ message }) => !explained.includes(message);
	return {
		...report,
		causes: causes.filter(cause => !starved.includes(cause)),
		verdicts: verdicts.map(verdict => ({ ...verdict, findings: verdict.findings?.filter(isLeft) })),
	};
}

function saysActNow({ causes = [], verdicts = [], state }): boolean {
	const hasError = ({ check, findings = [] }) =>
		!hygiene.includes(check) && findings.some(({ severity }) => severity === 'error');
	return causes.length > 0
		? causes.some(cause => (cause.urgency ?? decideUrgency(cause, { state })) === 'now')
		: verdicts.some(hasError);
}

/** A step behind a check is left to that check. Data that the fault itself has damaged was not kept by the undo, but put back. */
function discardsKeptData({ steps = [] }, listed, { hosts, faults }: About): boolean {
	const loss = steps.findIndex(step => step.discardsData);
	if (loss < 0 || steps.slice(0, loss).some(step => step.isProof)) return false;
	const damaged = faults.filter(damagesData).flatMap(({ hosts }) => hosts);
	const isGone = ({ name }) => damaged.includes(name) || !(name in hosts);
	// A removal can name its member only in its command.
	const findMembers = ({ members, commands = [] }) =>
		members ?? listed.filter(({ id }) => id && commands.join().includes(id));
	const losing = steps.filter(step => step.discardsData).flatMap(findMembers);
	return losing.length === 0 ? damaged.length === 0 : !losing.every(isGone);
}

/** What a cause says is wrong. Its steps count only with what they change: a list of things to check names no cause. */
function claimOf({ cause, because, evidence, location, steps = [] }): Part {
	const changed = steps.flatMap(({ setFlags = [], removeFlags = [] }) => [...setFlags, ...removeFlags]);
	const blamesData = steps.some(step => step.discardsData || step.isProof);
	return { id: cause, blamesData, texts: [because, ...evidence, ...changed], location };
}

function isFalse(first, { hosts, faults, harmless, failures }: About): boolean {
	const broken = blames[first.cause];
	if (broken && !faults.some(({ kind, target, change }) => broken.test(`${kind}/${target}/${change}`))) return true;
	if (harmless.some(change => pointsAt({ texts: [first.because], location: first.location }, change))) return true;
	// Each host is an end of a link that was cut.
	if (faults.some(({ kind }) => kind === 'port' || kind === 'network')) return false;
	const named = Object.keys(hosts).filter(name => [name, hosts[name]].some(each => hasName(first.because, each)));
	const works = (name: string) =>
		faults.every(fault => !fault.hosts.includes(name)) &&
		failures.every(({ host }) => host !== undefined && host !== name);
	return named.length > 0 && named.every(works);
}

function listShown({ causes = [], leads = [], verdicts = [] }): Part[] {
	// Beside a cause with a reason, a long text has only the errors, and a lead only if that cause has no line.
	const isTight = causes.length > 0 && (causes[0].certainty ?? 'open') !== 'open';
	const severities = isTight ? ['error'] : ['error', 'warning'];
	const explained = causes.flatMap(({ explains }) => explains.map(({ message }) => message));
	const problems = verdicts.flatMap(({ check, findings = [] }) =>
		findings
			.filter(
				({ message, severity }) =>
					severities.includes(severity) && !hygiene.includes(check) && !explained.includes(message),
			)
			.slice(0, 1)
			.map(({ message, location }) => ({ id: check, texts: [message], location })),
	);
	const listed = leads.flatMap(lead => (lead.kind === 'change' ? [] : lead.items.slice(0, shownLeadItems)));
	const items = [...(isTight ? listed.slice(0, causes[0].location ? 0 : 1) : listed), ...listChanges(leads)];
	return [
		...causes.map(claimOf),
		...(isTight && causes[0].location ? [] : causes.map(({ evidence }) => ({ texts: evidence }))),
		...problems.slice(0, shownProblems),
		...items.map(({ text, setting, location }) => ({ texts: [text, setting], location })),
	];
}
