import { describePart } from './describe-part.ts';

describePart('node-recordings', {
	'a cause without some facts': 30,
	'a cause beside added facts': 30,
	'another order of replies': 30,
	'only listed nodes': 60,
	'masked files': 60,
	'a step that sets a flag': 1,
});
