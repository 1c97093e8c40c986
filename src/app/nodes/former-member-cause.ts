import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { actionText } from '../../engine/action-text.ts';
import { writeSteps, type CommandWriter } from '../../engine/commands.ts';
import { findingsOf, type CheckVerdict, type Report } from '../../engine/report.ts';
import { allNamesOf, namesOf } from '../../base/name-list.ts';
import { listedMember } from '../../etcd/analysis/votes.ts';
import { hostOf as hostOfMember } from '../../etcd/steps/steps.ts';
import { rejoinHostSteps } from '../../host/rejoin-steps.ts';
import { membershipOf, type EtcdNode } from '../../kubernetes/analysis/etcd/former-members.ts';
import { aboutNode } from '../../kubernetes/analysis/node-symptoms.ts';
import type { ActionStep } from '../../model/action.ts';
import type { FoundCause } from '../../model/cause.ts';
import type { Facts } from '../../model/facts.ts';
import { findingKey, type Finding } from '../../model/finding.ts';

/**
 * A node that is no longer a member must not start with its old data, whatever else is wrong with it. So one cause replaces all
 * others about such nodes, and the remedies of their findings.
 */
export function withFormerMembers(report: Report, facts: Partial<Facts>, writer: CommandWriter): Report {
	const { members, former } = facts.etcdAccess?.statefulSet ? { members: [], former: [] } : membershipOf(facts);
	const [first] = former;
	const [member] = members;
	if (!first || !member) {
		return report;
	}
	const names = former.map(({ name }) => name);
	const aliases = new Set(former.flatMap(node => node.aliases));
	const findings = findingsOf(report).filter(finding => !isOfWholeCluster(finding));
	const own = new Set(findings.filter(finding => former.some(node => isAbout(finding, node))).map(findingKey));
	const ofOthers = new Set(findings.map(findingKey).filter(key => !own.has(key)));

	const isOnFormer = (step: ActionStep) => targetsOf(step).some(target => target.some(name => aliases.has(name)));
	const isElsewhere = (step: ActionStep) => targetsOf(step).some(target => !target.some(name => aliases.has(name)));
	const isReplaced = ({ steps = [], explains }: FoundCause): boolean => {
		if (steps.some(step => step.kind === 'start' && isOnFormer(step) && !isElsewhere(step))) {
			return true;
		}
		const isOnlyAboutFormer = explains.some(key => own.has(key)) && !explains.some(key => ofOthers.has(key));
		return !steps.some(isElsewhere) && (steps.some(isOnFormer) || isOnlyAboutFormer);
	};
	const leaveOut = t('Leave out {0}: no longer in the member list of etcd.', allNamesOf(names));
	const withoutFormer = (cause: FoundCause): FoundCause => {
		const steps = (cause.steps ?? [])
			.filter(step => !isOnFormer(step) || isElsewhere(step))
			.map(step => (isOnFormer(step) ? { ...step, text: `${leaveOut} ${step.text}` } : step));
		return cause.steps?.some(isOnFormer) ? { ...cause, steps, action: actionText(steps) } : cause;
	};
	const causes = report.causes ?? [];
	const replaced = causes.filter(isReplaced);
	const memberHost = hostOfMember(listedMember(member));
	const steps = writeSteps(rejoinHostSteps(former, first.installation, memberHost, report.takenAt), writer);
	const cause: FoundCause = {
		cause: 'kubernetes/node-not-a-member',
		title: t('Node is no longer a member of etcd'),
		because:
			names.length === 1
				? t('{0} has an etcd pod or data, but is no longer a member', first.name)
				: t('{0} have an etcd pod or data, but are no longer members', namesOf(names)),
		evidence: [t('The member list contains only {0}.', namesOf(members.map(({ name, id }) => name || id)))],
		action: actionText(steps),
		steps,
		impact: 'redundancy',
		isFallback: false,
		explains: [...new Set([...own, ...replaced.flatMap(({ explains }) => explains)])],
	};
	const remedy = t('Do not start the kubelet or etcd of this node with its old data. Join the node again instead.');
	const withRemedy = (finding: Finding): Finding => (own.has(findingKey(finding)) ? { ...finding, remedy } : finding);
	const verdicts = report.verdicts.map(({ check, verdict }): CheckVerdict => ({
		check,
		verdict: verdict.kind === 'failed' ? { ...verdict, findings: verdict.findings.map(withRemedy) } : verdict,
	}));
	return {
		...report,
		verdicts,
		causes: [cause, ...causes.filter(each => !replaced.includes(each)).map(withoutFormer)],
	};
}

function isOfWholeCluster({ subject }: Finding): boolean {
	return subject.kind === 'cluster' || (subject.kind === 'object' && subject.kindName === 'EndpointSlice');
}

function isAbout(finding: Finding, { aliases }: EtcdNode): boolean {
	const { subject, location } = finding;
	if (subject.kind === 'member') {
		return aliases.includes(subject.name ?? '') || aliases.includes(hostOf(subject.endpoint));
	}
	// The files of a host are named "HOST:PATH".
	return aliases.some(name => aboutNode(finding, name) || location?.file.startsWith(`${name}:`));
}

/** The names of each member or host that a step acts on. A command for the cluster can run on any host. */
function targetsOf({ members = [], host }: ActionStep): (readonly string[])[] {
	if (members.length > 0) {
		return members.map(({ name, endpoint }) => [name, hostOf(endpoint)]);
	}
	return host === undefined ? [] : [[host]];
}
