import { groupKindOf } from '../../../backup/recreated.ts';
import type { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { ApiError } from '../../../kubernetes/client/api-client.ts';
import { itemsOf, textOf, type Json, type KubeObject } from '../../../model/kubernetes.ts';

/** Why a request for an object failed. A policy or webhook can quote a Secret in any form, so its message is not shown. */
export function rejectionOf(error: ExpectedError, object: KubeObject): string {
	if (!(error instanceof ApiError) || groupKindOf(object) !== 'Secret') {
		return error.message;
	}
	// The body was parsed from JSON.
	const status = error.body as Json;
	const fields = itemsOf(status, 'details', 'causes').flatMap(cause => textOf(cause, 'field') ?? []);
	const source =
		/(?:admission webhook|ValidatingAdmissionPolicy) ["'][\w.-]+["']|exceeded quota|cannot \w+ resource/.exec(
			error.message,
		);
	const facts = [textOf(status, 'reason'), source?.[0], ...fields].filter(Boolean).join(', ');
	return t(
		'The API server returned HTTP {0} ({1}). Its message is hidden, because it can contain the Secret.',
		error.status,
		facts,
	);
}
