import { t } from '../../base/localize.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { listOwnNames, machinesOf } from '../../host/analysis/machine.ts';
import type { Facts } from '../../model/facts.ts';
import { findingKey } from '../../model/finding.ts';
import type { HostReply } from '../../model/host.ts';
import { formatClock } from '../../report/page/course-words.ts';
import { keepOtherFaults } from './other-faults.ts';
import { isBroken, readHostParts, type HostPart } from './host-symptoms.ts';

type Hosts = Facts['hosts'];

/** The cluster as it was seen from outside at one time. */
export interface OutsideView {
	readonly facts: Partial<Facts>;
	readonly at: number;
}

interface ComparedHost {
	readonly host: HostReply;
	/** The programs whose symptom has ended, or whose pod works after a restart. */
	readonly recovered: readonly string[];
	/** The programs that were broken when it was read, and still have a symptom. */
	readonly failing: readonly string[];
	/** A symptom of it lasts, or cannot be seen. */
	readonly isFailing: boolean;
	/** What worked on it has failed since. */
	readonly isContradicted: boolean;
}

/**
 * No poll reads the hosts, so what was read on one stays until its symptom ends. A host without a symptom stays only until
 * something else is repaired, because it can have shown the effects of that fault. Returns `hosts` itself if all stay.
 */
export function keepCurrentHosts(
	hosts: Hosts,
	before: OutsideView,
	now: OutsideView,
	hasMemberReturned = false,
): Hosts {
	const compared = hosts.map(host => compareHost(host, before, now));
	const repaired = compared.filter(({ recovered }) => recovered.length > 0).flatMap(({ host }) => listOwnNames(host));
	const isAfterRepair = hasMemberReturned || repaired.length > 0;
	const kept = compared
		.filter(each => !each.isContradicted && (each.isFailing || !isAfterRepair))
		.flatMap(({ host, recovered, failing }) =>
			recovered.length > 0 ? (keepOtherFaults(host, recovered, failing) ?? []) : host,
		);
	return kept.length === hosts.length && repaired.length === 0 ? hosts : kept.map(host => omitTestsOf(repaired, host));
}

/** Of the hosts in `before`, those whose symptom a new diagnosis shows again. */
export function keepFailingHosts(before: OutsideView, now: OutsideView): Hosts {
	return keepCurrentHosts(before.facts.hosts ?? [], before, now).filter(
		host => 'state' in host && readHostParts(host, now.facts, now.at).some(({ works }) => !works),
	);
}

function compareHost(host: HostReply, before: OutsideView, now: OutsideView): ComparedHost {
	const [earlier, parts] = [readHostParts(host, before.facts, before.at), readHostParts(host, now.facts, now.at)];
	const findEarlier = ({ kind, program }: HostPart) =>
		earlier.find(each => each.kind === kind && each.program === program);
	const worked = (part: HostPart): boolean => findEarlier(part)?.works ?? !part.wasBroken;
	const hasRestarted = (part: HostPart): boolean => (findEarlier(part) ?? part).start !== part.start;
	// A member that worked on its host can miss a poll for other reasons.
	const isSymptom = ({ kind, wasBroken }: HostPart): boolean => wasBroken || kind !== 'server';
	const failing = parts.filter(({ works }) => !works);
	const isFailing = failing.some(isSymptom) || (isBroken(host) && !parts.some(({ wasBroken }) => wasBroken));
	const hadFault = isBroken(host) || earlier.some(part => !part.works && isSymptom(part));
	const lost = failing.filter(part => worked(part) && !part.wasBroken);
	return {
		host,
		recovered: parts
			.filter(part => part.works && (hasRestarted(part) || (!worked(part) && isSymptom(part))))
			.map(({ program }) => program),
		failing: failing.filter(({ wasBroken }) => wasBroken).map(({ program }) => program),
		isFailing,
		// A fault can spread on its host. But the steps for a member must not rely on a process that has ended or begun since.
		isContradicted: (lost.length > 0 && !hadFault) || parts.some(part => part.kind === 'server' && hasRestarted(part)),
	};
}

function omitTestsOf(targets: readonly string[], host: HostReply): HostReply {
	if (!('state' in host) || !host.state.connections) {
		return host;
	}
	const connections = host.state.connections.filter(({ target = '' }) => !targets.includes(target));
	return { ...host, state: { ...host.state, connections } };
}

/** Says of each cause from the hosts when they were read, because all other facts are newer. */
export function addAgeOfHosts(report: Report, { hosts = [] }: Partial<Facts>): Report {
	const times = machinesOf(hosts).map(({ state }) => state.now - state.clockOffsetMs);
	if (times.length === 0 || !report.causes) {
		return report;
	}
	const age = t('Quorum read the nodes at {0}.', formatClock(Math.min(...times), report.takenAt));
	const ofHosts = new Set(findingsOf(report).flatMap(each => (each.check.startsWith('host/') ? findingKey(each) : [])));
	const causes = report.causes.map(each =>
		each.cause.startsWith('host/') || each.explains.some(key => ofHosts.has(key))
			? { ...each, evidence: [...each.evidence, age] }
			: each,
	);
	return { ...report, causes };
}
