import { logCheck } from '../log-check.ts';

/** One value that the API server cannot decrypt fails every list of its resource. */
export default logCheck({
	id: 'log/decryption-failing',
	title: 'API server cannot decrypt stored objects',
	remedy:
		'Add the key or provider that encrypted the objects to the EncryptionConfiguration of every API server again. Do not delete the objects.',
	severity: 'error',
});
