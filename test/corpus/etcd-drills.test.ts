import { describePart } from './describe-part.ts';

describePart('etcd-drills', {
	'another order of files': 50,
	'a fault with several accesses': 20,
	'a title from two logs': 3,
	'no fault': 6,
	'a proposed edit': 20,
});
