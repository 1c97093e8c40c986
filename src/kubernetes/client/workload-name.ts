/** Name of a Cluster of Cluster API in its management cluster. */
export interface WorkloadName {
	readonly namespace: string;
	readonly name: string;
}
