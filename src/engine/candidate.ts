import type { ActionStep, Step } from '../model/action.ts';
import type { Explanation } from '../model/cause.ts';
import { worstImpact } from '../model/impact.ts';
import type { Component } from './component.ts';
import type { Facts, From } from '../model/facts.ts';
import type { Anchor, Finding, Location } from '../model/finding.ts';
import type { Premises, Span } from './premises.ts';

/** What a cause yields: an explanation, and how it relates to the findings and to other explanations. */
export interface Proposed<S extends Step = Step> extends Explanation<S> {
	/** Default: all findings that the cause was given. */
	readonly explains?: readonly Finding[];
	/** For a cause that has several public IDs, titles or faults. */
	readonly variant?: Partial<Variant>;
	/** The object that has the fault, such as `kubelet on cp-1`. It goes before a title that names only the kind of fault. */
	readonly about?: string | undefined;
	/** Its line in a file of a host. Files of the workspace are found by `anchor`. */
	readonly location?: Location | undefined;
	/** The field with the mistake, in each object that has it. The findings about that object are shown there. */
	readonly anchors?: readonly Anchor[];
	/** Default: as for its cause. */
	readonly isProved?: boolean;
	/** It was seen on the host. What the cluster only infers from the same findings follows from it. */
	readonly isObserved?: boolean;
	/** It says only where to look, so anything that was observed there replaces it. */
	readonly isPointer?: boolean;
	/** It shows only that something else fails. In its layer, it is folded last. */
	readonly isSymptom?: boolean;
	/** It only quotes an error that no rule knows, so the report also gets leads. */
	readonly isQuote?: boolean;
	/** The components that do not work because of it. */
	readonly breaks?: readonly Component[];
	/** It says only that these do not work. If other causes account for each of them, it follows from those. */
	readonly misses?: readonly Component[];
	/** Whether it is an effect of `other`, or the same. Then `other` explains its findings, too. */
	readonly followsFrom?: (other: Candidate) => boolean;
	/** IDs of causes that it leads to if they are about the same member or object. These come after it, and it is as urgent as they are. */
	readonly leadsTo?: readonly string[];
	readonly reliesOn?: Premises;
	readonly mayBeSetting?: MayBeSetting | undefined;
	/** When the fault existed. It explains nothing that began before it, or after its end. */
	readonly span?: Span;
	readonly sameFault?: SameFault;
	/** Hosts on which no other action may start or change anything. */
	readonly offLimits?: OffLimits;
}

/** A setting of these members can be the reason. If Quorum knows the edit for each, the edits replace the action. */
export interface MayBeSetting {
	readonly members: readonly From[];
	/** What points to the setting: errors, or its flag. */
	readonly errors: readonly string[];
	/** What follows the edits. */
	readonly nextSteps?: readonly Step[];
}

/** For a fault that several members or nodes can have. Those that no fact refutes become one cause. */
export interface SameFault {
	/** JSON that is equal for the same fault, such as a component and a flag. No sentence, place or measurement. */
	readonly key: unknown;
	/** The name of the member or node. */
	readonly place: string;
	/** What changes for several places. By default, they have all their evidence and actions, and the worst impact. */
	describe(places: readonly string[]): Partial<Explanation> & Pick<Proposed, 'about'>;
}

/** The title is translated. */
export interface Variant {
	readonly id: string;
	readonly title: string;
	/** For an ID that stands for many faults. */
	readonly fault?: string | undefined;
}

export interface OffLimits {
	/** All names and addresses of the hosts. */
	readonly aliases: ReadonlySet<string>;
	/** Begins each step that is about these hosts and others. */
	readonly warning: string;
	/** Replaces the remedy of each finding about them. */
	readonly remedy: string;
}

/**
 * Whether the facts contradict a candidate, or the findings that it cannot explain. `all` also has the refuted ones.
 */
export type Refutation = (
	candidate: Candidate,
	facts: Partial<Facts>,
	all: readonly Candidate[],
) => boolean | readonly Finding[];

/** An explanation that is not yet folded with the others. */
export interface Candidate {
	readonly id: string;
	readonly title: string;
	readonly isFallback: boolean;
	readonly isProved: boolean;
	/** The object that the cause yielded. */
	readonly proposed: Proposed;
	readonly steps: readonly ActionStep[];
	readonly findings: readonly Finding[];
	/** IDs of the causes that it comes after. */
	readonly after?: readonly string[];
}

/** A cause that stands for others is as bad and as urgent as the worst of them. */
export function takeWorst(all: readonly Proposed[]): Pick<Proposed, 'impact' | 'isUrgent'> {
	return {
		impact: worstImpact(all.map(({ impact }) => impact)),
		...(all.some(({ isUrgent }) => isUrgent) && { isUrgent: true }),
	};
}
