/** The gRPC status codes that are evaluated; other errors are classified by their message. */
export const grpcCodes = {
	ok: 0,
	deadlineExceeded: 4,
	permissionDenied: 7,
	unimplemented: 12,
	unavailable: 14,
	unauthenticated: 16,
} as const;

export class GrpcError extends Error {
	readonly code: number;

	constructor(code: number, message: string) {
		super(message);
		this.code = code;
	}
}
