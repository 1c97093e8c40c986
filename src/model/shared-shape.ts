import * as v from 'valibot';
import { date, flag, number, objectOf, text, texts, textsByName } from '../base/schema.ts';
import type * as F from './facts.ts';

export const member = objectOf<F.Member>()({
	id: text,
	name: text,
	peerUrls: texts,
	clientUrls: texts,
	isLearner: flag,
});

export const samples = v.array(objectOf<F.Sample>()({ name: text, labels: textsByName, value: number }));

export const certificate = objectOf<F.Certificate>()({
	subject: text,
	issuer: text,
	names: texts,
	notBefore: date,
	notAfter: date,
	serverAuth: flag,
	clientAuth: flag,
});

export const handshake = objectOf<F.Handshake>()({
	protocol: text,
	serverName: text,
	chain: v.array(certificate),
	nameMismatch: v.exactOptional(text),
	untrusted: v.exactOptional(text),
	isUnverified: v.exactOptional(v.literal(true)),
});
