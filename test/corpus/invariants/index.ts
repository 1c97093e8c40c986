import { addedFacts } from './added-facts.ts';
import { calmLogs } from './calm-logs.ts';
import { errorBesideFault } from './error-beside-fault.ts';
import { errorWithoutFault } from './error-without-fault.ts';
import { firstLine } from './first-line.ts';
import { labFaults } from './lab-faults.ts';
import { maskedFiles } from './masked-files.ts';
import { missingFacts } from './missing-facts.ts';
import { noReset } from './no-reset.ts';
import { orderOfFiles } from './order-of-files.ts';
import { orderOfReplies } from './order-of-replies.ts';
import { printedPlans } from './printed-plans.ts';
import { proposedEdits } from './proposed-edits.ts';
import { provedLosses } from './proved-losses.ts';
import { sameFaultId, sameTitle } from './same-fault.ts';
import { settingsFirst } from './settings-first.ts';
import { silentMembers } from './silent-members.ts';
import { tableRow } from './table-row.ts';
import { ties } from './ties.ts';
import { usefulSteps } from './useful-steps.ts';

const reading = [
	tableRow,
	labFaults,
	provedLosses,
	usefulSteps,
	firstLine,
	settingsFirst,
	noReset,
	calmLogs,
	proposedEdits,
];

/** Each of these changes the input, and so costs one more diagnosis of each input that it takes. */
const changing = [
	ties,
	silentMembers,
	printedPlans,
	missingFacts,
	addedFacts,
	orderOfReplies,
	orderOfFiles,
	maskedFiles,
	errorWithoutFault,
	errorBesideFault,
];

export const ofEachInput = [...reading, ...changing];

/** These get all accesses of one drill. */
export const ofEachDrill = [sameFaultId, sameTitle];
