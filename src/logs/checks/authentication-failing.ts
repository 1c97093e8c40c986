import { logCheck } from '../log-check.ts';

/** A client with a wrong password or an expired token retries constantly. */
export default logCheck({
	id: 'log/authentication-failing',
	title: 'Authentication or permission checks failed',
	remedy: 'Check the user, its password or certificate, and the permissions of its roles.',
	severity: 'warning',
});
