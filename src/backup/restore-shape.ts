import * as v from 'valibot';
import { flag, text, type Infer } from '../base/schema.ts';

const option = v.exactOptional(flag);

/** What depends on the cluster in which an object is created. A plan stores it, so it has no content of the object. */
export type Adjustments = Infer<typeof adjustmentsShape>;
export const adjustmentsShape = v.object({
	/** The served version of a custom resource. */
	apiVersion: v.exactOptional(text),
	keepsStatus: option,
	/** The claim does not name its volume, and so gets a new one. */
	newVolume: option,
	/** Another Service has one of its node ports. */
	newNodePorts: option,
	/** Another Service has one of its cluster IPs. */
	newClusterIps: option,
});

/** A volume that still refers to a deleted claim, and so binds to no new one. */
export type Release = Infer<typeof releaseShape>;
export const releaseShape = v.object({
	volume: text,
	claimUid: text,
	/** Whether its reclaim policy must change, before a provisioner deletes the data. */
	retain: flag,
	/** Whether its phase is Failed instead of Released, because its data could not be deleted. */
	isFailed: option,
});
