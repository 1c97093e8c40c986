import { describePart } from './describe-part.ts';

describePart('object-recordings', {
	'several candidates': 10,
	'a cause without some facts': 30,
	'a cause beside added facts': 30,
});
