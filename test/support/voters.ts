/** The failure tolerance table of etcd's FAQ, written out so that it does not depend on `quorumOf`. */
const quorums = [1, 2, 2, 3, 3];

export interface Attendance {
	readonly voters: number;
	readonly present: number;
	readonly quorum: number;
	readonly hasQuorum: boolean;
}

/** Clusters of one to five voters, with one to all of them present. */
export const attendances: readonly Attendance[] = quorums.flatMap((quorum, index) =>
	times(index + 1, at => ({ voters: index + 1, present: at + 1, quorum, hasQuorum: at + 1 >= quorum })),
);

export function times<T>(length: number, make: (index: number) => T): T[] {
	return Array.from({ length }, (_, index) => make(index));
}
