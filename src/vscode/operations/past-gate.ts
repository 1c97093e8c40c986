import { commands } from 'vscode';
import { t } from '../../base/localize.ts';
import { nameOrId, type ClusterState } from '../../operations/cluster-state.ts';
import { GateRefusal, type WayForward, type Words } from '../../operations/gate/gate.ts';
import { withSource } from '../../operations/gate/source.ts';
import { removeMemberPlan } from '../../operations/maintenance/members.ts';
import type { Plan } from '../../operations/plan.ts';
import { planSnapshot } from './cluster-operations.ts';
import { replace } from './member-operations.ts';
import type { PlanPart } from './plan-part.ts';

type Create = (state: ClusterState) => Promise<Plan | undefined>;

interface Way {
	readonly label: string;
	readonly value: () => Promise<Plan | undefined>;
}

/** Creates a plan. If the gate refuses it, shows why, and offers each way forward as a button. Undefined if the user cancels. */
export async function planPastGate(part: PlanPart, state: ClusterState, create: Create): Promise<Plan | undefined> {
	try {
		return await create(state);
	} catch (error) {
		if (!(error instanceof GateRefusal)) {
			throw error;
		}
		const recover = part.button(t('Compare the Hosts…'), () =>
			commands.executeCommand('quorum.recoverCluster', part.key),
		);
		const chosen = await part.ask(
			{ stage: 'preparing', sentences: error.message.split('\n') },
			[...listWays(part, state, create, error.way), { label: t('Cancel'), value: undefined }],
			error.way.comparesHosts ? [recover] : [],
		);
		return chosen?.();
	}
}

function listWays(part: PlanPart, state: ClusterState, create: Create, { sources, commands: all }: WayForward): Way[] {
	const way = (label: string, chosen: ClusterState, next: Create): Way => ({
		label,
		value: () => planPastGate(part, chosen, next),
	});
	if (sources) {
		return sources.map(member => way(t('Use the Data of {0}', nameOrId(member)), withSource(state, member.id), create));
	}
	return all.flatMap(words => {
		const [, verb, name = ''] = words;
		const [saved, source] = [valueOf('--member', words), valueOf('--from', words)];
		if (verb === 'save') {
			return saved === undefined
				? []
				: way(t('Save a Snapshot of {0}…', saved), state, each => planSnapshot(each, saved));
		}
		const chosen = withSource(state, source);
		const label = verb === 'replace' ? t('Replace {0}…', name) : t('Remove {0}…', name);
		return way(source === undefined ? label : t('Keep the Data of {0}: {1}', source, label), chosen, async each =>
			verb === 'replace' ? replace(each, name) : removeMemberPlan(each, name),
		);
	});
}

function valueOf(option: string, words: Words): string | undefined {
	return words.includes(option) ? words[words.indexOf(option) + 1] : undefined;
}
