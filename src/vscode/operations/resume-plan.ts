import { window } from 'vscode';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { canResume } from '../../operations/journal.ts';
import { clusterLabel, isForApiServer, type Plan } from '../../operations/plan.ts';
import type { App } from '../app.ts';

/** Lists the unfinished plans, newest first, and resumes the selected one. */
export async function resumePlan(app: App): Promise<PlanEnd | undefined> {
	const { allJournals } = await import('../../operations/run/plans.ts');
	const journals = await allJournals(undefined, message => void window.showWarningMessage(message));
	const open = journals.filter(canResume).reverse();
	if (open.length === 0) {
		throw new ExpectedError(t('No interrupted plans found.'));
	}
	const items = open.map(({ plan }) => ({
		label: plan.title,
		description: clusterLabel(plan.cluster),
		detail: plan.id,
		plan,
	}));
	const chosen = await window.showQuickPick(items, { placeHolder: t('Select a plan'), ignoreFocusOut: true });
	if (chosen?.plan.rollout !== undefined) {
		return (await import('../rollout/resume-rollout.ts')).resumeRollout(app, chosen.plan);
	}
	if (chosen && isForApiServer(chosen.plan)) {
		const { chooseContext } = await import('../kubernetes/choose-context.ts');
		const { runAtApiServer } = await import('./run-plan.ts');
		const entry = await chooseContext(app, chosen.plan.cluster.name);
		return entry && runAtApiServer(app, entry, chosen.plan, { isResumed: true });
	}
	const execContext = chosen?.plan.execContext;
	const saved = chosen && execContext === undefined ? await app.connections.find(chosen.plan.cluster.name) : undefined;
	if (chosen && !saved) {
		const { entries } = await app.kubernetes.contexts();
		const entry = entries.find(({ context }) => context.name === (execContext ?? chosen.plan.cluster.name));
		if (!entry) {
			return resumeWithOtherConnection(app, chosen.plan);
		}
		if (chosen.plan.id.endsWith('-renew-certificates') && chosen.plan.hosts) {
			return (await import('./renew-certificates.ts')).resumeRenewal(app, entry, chosen.plan);
		}
		return (await import('./context-access.ts')).resumeThrough(app, entry, chosen.plan);
	}
	const { resumeIn } = await import('./run-plan.ts');
	return chosen && saved ? resumeIn(app, saved, chosen.plan) : undefined;
}

/** The connection can have another name now. The plan itself refuses another cluster. */
async function resumeWithOtherConnection(app: App, plan: Plan): Promise<PlanEnd | undefined> {
	const missing = t('Connection "{0}" no longer exists.', plan.execContext ?? clusterLabel(plan.cluster));
	const connections = plan.execContext === undefined ? await app.connections.all() : [];
	if (connections.length === 0) {
		throw new ExpectedError(missing, { next: 'add-connection' });
	}
	const items = connections.map(saved => ({
		label: saved.connection.name,
		description: saved.connection.endpoints.join(', '),
		saved,
	}));
	const placeHolder = `${missing} ${t('Select the connection to the same cluster.')}`;
	const chosen = await window.showQuickPick(items, { placeHolder, ignoreFocusOut: true });
	return chosen && (await import('./run-plan.ts')).resumeIn(app, chosen.saved, plan);
}
