import { t } from '../../base/localize.ts';
import type { Variant } from '../../engine/candidate.ts';
import type { Step } from '../../model/action.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Finding, Location } from '../../model/finding.ts';
import type { HostComponent } from '../../model/host.ts';
import type { Layer } from '../../model/layer.ts';
import type { Machine } from '../analysis/machine.ts';

export function fileRefused(): Variant {
	return { id: 'host/file-refused', title: t('Error in a configuration file') };
}

export function componentFails(): Variant {
	return { id: 'host/component-fails', title: t('Failing with an error in its log') };
}

export function serviceStopped(): Variant {
	return { id: 'host/service-stopped', title: t('Service is stopped') };
}

export function dataMissing(): Variant {
	return { id: 'host/data-missing', title: t('Server data is missing') };
}

export function processSuspended(): Variant {
	return { id: 'host/process-suspended', title: t('Process is suspended') };
}

export function wrongAddress(): Variant {
	return { id: 'host/listens-elsewhere', title: t('Listen address does not match the probes') };
}

export function oldFilesInUse(): Variant {
	return { id: 'host/not-restarted', title: t('Not restarted after a file changed') };
}

/** Also the IDs of the checks that report these errors. */
export function accessFails(): Variant {
	return { id: 'host/api-access-fails', title: t('No access to the API server') };
}

export function errorRecurs(): Variant {
	return { id: 'host/error-recurs', title: t('Recurring error in the log') };
}

/** The causes on a host that have no check of their own. */
export function hostVariants(): Variant[] {
	return [
		componentFails(),
		fileRefused(),
		serviceStopped(),
		dataMissing(),
		processSuspended(),
		wrongAddress(),
		oldFilesInUse(),
	];
}

/** Why something on one host does not work. */
export interface HostExplanation extends Variant {
	/** JSON that is equal for the same fault on other hosts or of other components. Default: `because`. */
	readonly key?: unknown;
	readonly machine: Machine;
	/** The component that has the fault. Missing for a fault of the host. */
	readonly program?: string;
	readonly layer: Layer;
	readonly because: string;
	readonly evidence: readonly string[];
	readonly steps: readonly Step[];
	readonly location?: Location | undefined;
	/** The components that it stops, with those that need them. */
	readonly components: readonly HostComponent[];
	/** What fails if there are no such components. */
	readonly effect?: string | undefined;
	/** Its own findings, other than those of `components`. */
	readonly findings: readonly Finding[];
	/** Further checks whose findings about this node follow from it. */
	readonly explains?: readonly CheckId[] | undefined;
	/** The host shows only that something elsewhere fails, or nothing: a cause in the cluster is preferred. */
	readonly isSymptom?: boolean | undefined;
	/** See `Fault`. */
	readonly files?: readonly string[] | undefined;
	/** The state of files confirms what the log says. */
	readonly isConfirmed?: boolean | undefined;
	/** It quotes an error that no rule knows. */
	readonly isQuote?: boolean | undefined;
	/** Nothing shows that the component fails at its main work. */
	readonly stillWorks?: boolean | undefined;
	/** See `FoundCause`. */
	readonly urgentIf?: string | undefined;
	/** The member of etcd on this host must be replaced. */
	readonly needsReplacement?: boolean | undefined;
	/** What can make that unnecessary. Default: the checks among `steps`. */
	readonly beforeReplacement?: readonly Step[] | undefined;
}

/** The part of an explanation that depends on the kind of fault. */
export type Reason = Pick<HostExplanation, 'id' | 'title' | 'because' | 'steps'> & Partial<HostExplanation>;
