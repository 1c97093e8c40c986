import * as v from 'valibot';
import { moment, type Infer } from '../../base/schema.ts';

/** `silent`: the port accepts a connection, and nothing follows. `rejects`: it ends the connection without a response. */
export type Contact = Infer<typeof contact>;
const contact = v.picklist(['responds', 'silent', 'rejects', 'closed', 'unreachable']);

export type Sighting = Infer<typeof sighting>;
const sighting = v.object({
	/** By the clock of this machine. */
	at: moment,
	contact,
	/** The start of the process that responded, by the clock of its host. */
	startedAt: v.exactOptional(moment),
});

/** How an endpoint responded over time. */
export type Presence = Infer<typeof presence>;
export const presence = v.object({
	/** Oldest first. Each differs from the one before. */
	sightings: v.array(sighting),
	/** Missing while the endpoint is still watched. */
	until: v.exactOptional(moment),
});
