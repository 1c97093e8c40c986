import { ExpectedError } from '../../base/errors.ts';
import type { FindingAction } from '../findings/finding-action.ts';

/** Its notification has a button. */
export class ErrorWithAction extends ExpectedError {
	readonly action: FindingAction;

	constructor(message: string, action: FindingAction) {
		super(message);
		this.action = action;
	}
}
