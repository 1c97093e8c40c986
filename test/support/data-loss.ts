// Reads advice as a user does, by its words and commands, and so does not trust the marks of the steps.

const members = '(?:\\w+ ){0,3}(?:members?|voters?|learners?)\\b';
const verb = '(?:^|[.:,] |\\b(?:and|or|then) )';

const discards = new RegExp(
	[
		'member (?:remove|replace)|remove-member|snapshot restore|recover run|talosctl \\S+ reset',
		'(?:run `|&& )kubeadm reset|\\bmv \\S*(?: \\S*)?/(?:member|server/db)\\b|k3s kubectl delete node',
		'(?:with|set) `--force-new-cluster',
		'the Machine, delete it',
		'move (?:its |the |their )?(?:old )?(?:data|server/db)[^.]* aside',
		`${verb}(?:remove|replace) (?:${members}|this server)|${verb}replace it[.,]`,
		`${verb}(?:delete (?:the|control plane) Machines?\\b|delete the Node (?!only if its machine is shut down)|restore (?:a|the) snapshot)`,
	].join('|'),
	'i',
);

/** Sentences that forbid, or that name a step which the user may have done or which another command prints. */
const harmless = /\b(?:Do not|Never|Before you|Remove no|and remove no) [^.]*|started with `--force-new-cluster/g;

/** Whether a user who follows this text moves data aside, removes a member, forces a cluster or restores one. */
export function readsAsLoss(text: string): boolean {
	return discards.test(text.replace(harmless, ''));
}

function wordsOf({ text, commands = [] }): string {
	return [text, ...commands].join(' ');
}

/** What is wrong with the causes of a report. `hasQuorum`: members with a leader have just responded. */
export function listUnprovedLosses(causes, hasQuorum: boolean): string[] {
	return causes.flatMap(({ cause, steps = [] }) => {
		const all = steps.flatMap(step => [step, ...(step.byHand ?? [])]);
		const hidden = all.filter(step => !step.discardsData && readsAsLoss(wordsOf(step)));
		const loss = steps.findIndex(step => step.discardsData);
		const isChecked = loss < 0 || hasQuorum || steps.slice(0, loss).some(step => step.isProof);
		return [
			...hidden.map(step => `${cause} hides: ${wordsOf(step)}`),
			...(isChecked ? [] : [`${cause} has no check before: ${wordsOf(steps[loss])}`]),
		];
	});
}

/** Whether a majority of the voters has just responded with a leader. */
export function hasQuorum({ statuses = [], memberLists = [], savedObjects }) {
	const voters = Math.max(
		...memberLists.map(({ answer }) => answer?.members.filter(each => !each.isLearner).length ?? 0),
		1,
	);
	const led = statuses.filter(({ answer }) => answer && !answer.isLearner && answer.leaderId !== '0');
	return !savedObjects && led.length * 2 > voters;
}
