import { describePlansOn } from '../support/diverged-plans.ts';

describePlansOn(title => !title.startsWith('a damaged') && !title.startsWith('an empty'));
