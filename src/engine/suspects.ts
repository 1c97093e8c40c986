import { t } from '../base/localize.ts';
import type { ActionStep, StepMember } from '../model/action.ts';
import type { FoundCause } from '../model/cause.ts';
import { findChanges } from '../model/changes/find-changes.ts';
import type { Location } from '../model/finding.ts';
import { actionText } from './action-text.ts';
import { isOfApplications } from './applications.ts';
import type { Explained, ExplainedCause } from './explain.ts';
import type { Report } from './report.ts';

/** A setting that differs from that of the peers or of kubeadm, and that fits the evidence of a cause. */
export interface Suspect {
	readonly evidence: string;
	/** A change that can be undone. */
	readonly advice: string;
	readonly location: Location | undefined;
	/** The working voters that must restart for it. */
	readonly interrupts: readonly StepMember[];
}

/** Each costs a comparison of all nodes. */
const maxCauses = 3;

/** Gives the first causes the line and the usual value of the setting that they point to. */
export function addSuspects(
	report: Report,
	explained: Explained,
	findSuspect: (cause: ExplainedCause) => Suspect | undefined,
): Report {
	const shown = explained.causes.filter(canBeOfSetting).slice(0, maxCauses);
	const causes = (report.causes ?? []).map(cause => {
		const own = shown.find(({ explains }) => explains === cause.explains);
		const suspect = own && findSuspect({ ...own, evidence: cause.evidence });
		if (!suspect) {
			return cause;
		}
		return findChanges(cause.steps ?? []).length > 0 ? addEvidence(cause, suspect) : addSuspect(cause, suspect);
	});
	return { ...report, causes };
}

/** An edit can restart a static pod. So steps that are about data, or that have an order for the quorum, stay as they are. */
function canBeOfSetting(cause: ExplainedCause): boolean {
	const isOrdered = ({ kind, discardsData, isProof, effect }: ActionStep): boolean =>
		kind === 'wait' || discardsData === true || isProof === true || effect === 'interrupts' || effect === 'stops';
	// A first step that runs a command can be a backup.
	const beginsByHand = cause.steps[0]?.kind === 'manual';
	// The advice becomes part of the edit that a cause with a line begins with, and is guarded with it.
	const [first, ...others] = cause.steps;
	const isEdit = cause.location !== undefined && first?.effect === 'interrupts';
	const steps = isEdit ? [{ ...first, effect: undefined }, ...others] : cause.steps;
	return (
		beginsByHand &&
		cause.impact !== 'load' &&
		!cause.isUnconfirmed &&
		!isOfApplications(cause) &&
		!steps.some(isOrdered)
	);
}

/** The steps already make a change. The difference only supports it if it is in the same line. */
function addEvidence(cause: FoundCause, { evidence, location }: Suspect): FoundCause {
	const isOnLine =
		location !== undefined && location.file === cause.location?.file && location.line === cause.location.line;
	return isOnLine
		? { ...cause, evidence: [...cause.evidence, evidence], ...(cause.certainty === 'open' && { certainty: 'likely' }) }
		: cause;
}

function addSuspect(cause: FoundCause, { evidence, advice, location, interrupts }: Suspect): FoundCause {
	const [first, ...others] = cause.steps ?? [];
	const isOfOneHost = others.every(({ host }) => host === undefined || host === first?.host);
	const place = isOfOneHost && first?.host !== undefined && { host: first.host };
	// A cause that has a line already asks for an edit.
	const steps: ActionStep[] =
		first && cause.location
			? [addInterruption({ ...first, text: t('{0} Otherwise: {1}', advice, first.text) }, interrupts), ...others]
			: [addInterruption({ kind: 'manual', text: advice, ...place }, interrupts), ...(cause.steps ?? [])];
	const isOnLine = location?.file === cause.location?.file && location?.line === cause.location?.line;
	return {
		...cause,
		evidence: [...cause.evidence, evidence],
		steps,
		action: actionText(steps),
		...(cause.certainty === 'open' && { certainty: 'likely' }),
		...(location && !isOnLine && { location }),
	};
}

function addInterruption(step: ActionStep, interrupts: readonly StepMember[]): ActionStep {
	const { members = [] } = step;
	const further = interrupts.filter(({ id }) => members.every(member => member.id !== id));
	return interrupts.length > 0 ? { ...step, members: [...members, ...further], effect: 'interrupts' } : step;
}
