/** What lets the user go on after an error. The editor shows it as a button. */
export type NextStep =
	| 'add-connection'
	| 'add-kubeconfig'
	| 'check-nodes'
	| 'diagnose'
	| 'edit-connection'
	| 'open-database'
	| 'open-folder'
	| 'open-settings'
	| 'open-workspace-settings'
	| 'resume-plan'
	| 'start-again'
	| 'trust-workspace';

/** An error that was expected. Its message is a sentence for the user and is shown unchanged. Any other error is a bug. */
export class ExpectedError extends Error {
	override readonly name = 'ExpectedError';
	readonly next: NextStep | undefined;

	constructor(message: string, options?: ErrorOptions & { readonly next?: NextStep | undefined }) {
		super(message, options);
		this.next = options?.next;
	}
}

export function messageOf(error: unknown): string {
	return error instanceof Error ? error.message : String(error);
}
