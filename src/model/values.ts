import * as v from 'valibot';
import { date, flag, number, text, texts, textsByName, type Infer } from '../base/schema.ts';

export type Member = Infer<typeof member>;
export const member = v.object({
	id: text,
	/** Empty until the member has started once. */
	name: text,
	peerUrls: texts,
	clientUrls: texts,
	isLearner: flag,
});

export type Sample = Infer<typeof sample>;
const sample = v.object({ name: text, labels: textsByName, value: number });

export const samples = v.array(sample);

export type Certificate = Infer<typeof certificate>;
export const certificate = v.object({
	subject: text,
	issuer: text,
	names: texts,
	/** RFC 3339. */
	notBefore: date,
	notAfter: date,
	serverAuth: flag,
	clientAuth: flag,
});

export type Handshake = Infer<typeof handshake>;
export const handshake = v.object({
	protocol: text,
	serverName: text,
	/** Leaf first, as sent by the server. */
	chain: v.array(certificate),
	/** Why the leaf is not valid for `serverName`; missing if it is valid. */
	nameMismatch: v.exactOptional(text),
	/** OpenSSL's error code if the chain is not trusted; missing if it is. */
	untrusted: v.exactOptional(text),
	/** The connection skips verification, so the two problems above do not affect it. */
	isUnverified: v.exactOptional(v.literal(true)),
});

/** Identifies a document; opaque to checks. */
export type DocumentId = string;
