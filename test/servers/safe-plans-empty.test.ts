import { describePlansOn } from '../support/diverged-plans.ts';

describePlansOn(title => title.startsWith('an empty'));
