import assert from 'node:assert/strict';
import { errorOf } from '../../../../src/kubernetes/client/api-client.ts';

describe('An error of the API server', () => {
	for (const [message, kept] of [
		[`Object 'Kind' is missing in '{"data":{"a":"c2VzYW1l"}}'`, "Object 'Kind' is missing"],
		[
			'v1.Secret.Data: illegal base64 data, error found in #10 byte of ...|c2VzYW1l"}|...',
			'v1.Secret.Data: illegal base64 data',
		],
	]) {
		it(`does not repeat the stored value after "${kept}"`, () => {
			const error = errorOf({ status: 500, text: JSON.stringify({ message }) });
			assert.equal(error.message, `The API server returned HTTP 500: ${kept}`);
		});
	}
});
