/** Describes the etcd client certificate that Quorum creates, if the user agrees, for a Cluster API cluster. */
export function madeCertificate(cluster: string): {
	/** The secret in which Cluster API stores the etcd CA. */
	readonly secret: string;
	readonly minutes: number;
	readonly commonName: string;
} {
	return { secret: `${cluster}-etcd`, minutes: 10, commonName: 'quorum-diagnose' };
}
