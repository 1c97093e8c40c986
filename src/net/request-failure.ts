import { ExpectedError } from '../base/errors.ts';
import type { RequestFailure, Stage } from '../model/facts.ts';
import { t } from '../base/localize.ts';
import { type GrpcError, grpcCodes } from './grpc-codes.ts';

/** A request that failed. Its `silence` becomes part of the reply. */
export class ProbeError extends ExpectedError {
	readonly silence: RequestFailure;

	constructor(stage: Stage, message: string, cause?: NonNullable<RequestFailure['cause']>) {
		super(message);
		this.silence = { stage, message, ...(cause && { cause }) };
	}
}

export function deadlineError(timeoutMs: number, isConnected: boolean): ProbeError {
	const seconds = timeoutMs / 1000;
	return isConnected
		? new ProbeError('deadline', t('No response within {0} s.', seconds))
		: new ProbeError('tcp', t('No TCP connection within {0} s.', seconds));
}

/** The resolver did not respond in time, so no connection was tried. */
export function lookupError(host: string, timeoutMs: number): ProbeError {
	const reason = t('No response within {0} s.', timeoutMs / 1000);
	return new ProbeError('dns', t('Cannot resolve host name {0}: {1}', host, reason));
}

const authenticationTexts =
	/user name is empty|invalid user ID or password|invalid auth token|revision of auth store is old/;

/** Classifies an error that a member returned. */
export function errorOfCall({ code, message }: GrpcError): ProbeError {
	if (authenticationTexts.test(message) || code === grpcCodes.unauthenticated) {
		return new ProbeError('authentication', t('etcd authentication failed: {0}', message));
	}
	if (/not supported for learner/.test(message)) {
		return new ProbeError('etcd', t('Learners do not support this request.'), 'unsupported');
	}
	if (code === grpcCodes.permissionDenied) {
		return new ProbeError('permission', t('The etcd user does not have permission for this request: {0}', message));
	}
	if (code === grpcCodes.unimplemented) {
		return new ProbeError('protocol', t('The server does not support this request.'), 'unsupported');
	}
	return new ProbeError('etcd', message, /future revision/.test(message) ? 'lagging' : undefined);
}
