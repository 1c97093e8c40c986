import { logCheck } from '../log-check.ts';

/** 3.7 does not start with flags that 3.6 only warned about. */
export default logCheck({
	id: 'log/flags-deprecated',
	title: 'Flags are deprecated or ignored',
	remedy: 'Rename or remove the flags before the next upgrade.',
	severity: 'info',
});
