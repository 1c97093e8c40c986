import { rm } from 'node:fs/promises';
import { ReadError, readWithLimits } from '../../../base/node/read-file.ts';
import { writeOwnFile, writing } from '../../../base/node/write-file.ts';
import type { Plan, Step } from '../../plan.ts';
import { planFile } from '../plan-file.ts';

function pathOf(folder: string, planId: string): string {
	return planFile(folder, 'new-values', planId, 'txt');
}

/** The plan as its journal stores it. A new value with a secret waits in a private file, so that the plan can be resumed. */
export async function withSecretValueAside(plan: Plan, folder: string): Promise<Plan> {
	const steps: Step[] = [];
	for (const step of plan.steps) {
		const { action } = step;
		if (action.kind === 'etcd' && action.call.name === 'put-secret' && action.call.value !== undefined) {
			const { value, ...call } = action.call;
			await writeOwnFile(pathOf(folder, plan.id), value);
			steps.push({ ...step, action: { ...action, call } });
		} else {
			steps.push(step);
		}
	}
	return { ...plan, steps };
}

/** Undefined once the plan has written the value, or has found that the key was changed. */
export async function findPendingValue(folder: string, planId: string): Promise<Uint8Array | undefined> {
	try {
		return (await readWithLimits(pathOf(folder, planId))).bytes;
	} catch (error) {
		if (error instanceof ReadError && error.code === 'ENOENT') {
			return undefined;
		}
		throw error;
	}
}

export async function removePendingValue(folder: string, planId: string): Promise<void> {
	const path = pathOf(folder, planId);
	await writing(path, () => rm(path, { force: true }));
}
