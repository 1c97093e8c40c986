import { describePart } from './describe-part.ts';

describePart('other-recordings', {
	'several candidates': 50,
	'a cause without some facts': 30,
	'a cause beside added facts': 30,
	'another order of replies': 30,
	'only listed nodes': 10,
	'a step that sets a flag': 3,
	'a loss with quorum': 5,
	'the plan of alarm resolve': 1,
	'the plan of member replace': 1,
	'the plan of member remove': 1,
	'the plan of move-leader': 1,
});
