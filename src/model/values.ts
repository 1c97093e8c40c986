export interface Member {
	readonly id: string;
	/** Empty until the member has started once. */
	readonly name: string;
	readonly peerUrls: readonly string[];
	readonly clientUrls: readonly string[];
	readonly isLearner: boolean;
}

export interface Sample {
	readonly name: string;
	readonly labels: Readonly<Record<string, string>>;
	readonly value: number;
}

export interface Handshake {
	readonly protocol: string;
	readonly serverName: string;
	/** Leaf first, as sent by the server. */
	readonly chain: readonly Certificate[];
	/** Why the leaf is not valid for `serverName`; missing if it is valid. */
	readonly nameMismatch?: string;
	/** OpenSSL's error code if the chain is not trusted; missing if it is. */
	readonly untrusted?: string;
	/** The connection skips verification, so the two problems above do not affect it. */
	readonly isUnverified?: true;
}

export interface Certificate {
	readonly subject: string;
	readonly issuer: string;
	readonly names: readonly string[];
	/** RFC 3339. */
	readonly notBefore: string;
	readonly notAfter: string;
	readonly serverAuth: boolean;
	readonly clientAuth: boolean;
}

/** Identifies a document; opaque to checks. */
export type DocumentId = string;
