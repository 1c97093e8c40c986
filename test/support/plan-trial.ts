// The planners are real. The state that they get is a model, made from the facts that printed the command.
import assert from 'node:assert/strict';
import { judgeRun } from '../../src/app/judge-at-once.ts';
import { ExpectedError } from '../../src/base/errors.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { explain } from '../../src/engine/explain.ts';
import type { Report } from '../../src/engine/report.ts';
import type { ActionStep } from '../../src/model/action.ts';
import type { Facts } from '../../src/model/facts.ts';
import type { ClusterState } from '../../src/operations/cluster-state.ts';
import { disarmPlan, nospacePlan } from '../../src/operations/maintenance/alarms.ts';
import { compactPlan } from '../../src/operations/maintenance/compact.ts';
import { defragmentPlan } from '../../src/operations/maintenance/defragment.ts';
import * as members from '../../src/operations/maintenance/members.ts';
import { moveLeaderPlan } from '../../src/operations/maintenance/move-leader.ts';
import { renewCertificatesPlan } from '../../src/operations/maintenance/renew-certificates.ts';
import { snapshotPlan } from '../../src/operations/maintenance/snapshot.ts';
import type { Plan } from '../../src/operations/plan.ts';
import { afterDemands, afterStep, toClusterState } from './planned-state.ts';
import { commandsInSentence } from './printed-commands.ts';

const paths = { path: '/a.db', snapshotPath: '/a.db', placeOf: () => undefined };

/** By the words of a command, or by `repair` and the name of a plan of the editor. */
const planners: Record<string, (state: ClusterState, args: readonly string[]) => Plan> = {
	'alarm disarm': (state, args) => disarmPlan(state, args.includes('CORRUPT') ? 'CORRUPT' : 'NOSPACE'),
	'alarm resolve': state => nospacePlan(state, paths),
	compact: state => compactPlan(state),
	defrag: (state, args) => defragmentPlan(state, args),
	'member add': state => members.addMemberPlan(state, 'new', 'https://10.9.9.9:2380'),
	'member promote': (state, [id = '']) => members.promotePlan(state, id),
	'member remove': (state, [id = '']) => members.removeMemberPlan(state, id),
	'member replace': (state, [member = '']) => members.replaceMemberPlan(state, { member, ...paths }),
	'member update': (state, [id = '']) => members.updateMemberPlan(state, id, ['https://10.9.9.9:2380']),
	'move-leader': (state, [id]) => moveLeaderPlan(state, id),
	'snapshot save': state => snapshotPlan(state, paths),
	'repair disarm': state => disarmPlan(state, 'NOSPACE'),
	'repair free-space': state => nospacePlan(state, { ...paths, isEarly: true }),
	'repair renew': (state, [id = '']) => renewCertificatesPlan(state, id),
	'repair replace': (state, [member = '']) => members.replaceMemberPlan(state, { member, ...paths }),
};

/** These only read, or make their plan from the hosts. */
const withoutState =
	/^(?:capi|certs|collect|diagnose|guide|inspect|lint|recover|undelete|member list|snapshot (?:cronjob|list|restore|timer))\b/;

/** The commands of Quorum in a step, and the plan that the editor opens for it. */
function callsOf({ text, commands = [], repair, members: [member] = [] }: ActionStep): string[] {
	const inText = commandsInSentence({ place: '', text }).map(({ words }) => words.join(' '));
	const own = [...commands, ...inText].filter(command => command.startsWith('quorum '));
	return [
		...own.map(command => command.replace(/^quorum | --\S+=\S+| --unlock/g, '')),
		...(repair ? [`repair ${repair} ${member?.id ?? ''}`] : []),
	].filter(call => !withoutState.test(call));
}

/** The facts do not show the state of a cluster without a member list, nor that of another one which the steps start. */
function isKnown({ commands = [] }: ActionStep, { members: listed }: ClusterState): boolean {
	const given = /--endpoints=(\S+)/.exec(commands.join(' '))?.[1];
	return listed.some(({ endpoint = '-' }) => given?.includes(endpoint) ?? true);
}

function findRefusal(call: string, state: ClusterState): string | undefined {
	const [name, plan] = Object.entries(planners).find(([each]) => call.startsWith(each)) ?? assert.fail(call);
	try {
		plan(state, call.slice(name.length).split(' ').filter(Boolean));
		return undefined;
	} catch (error) {
		if (error instanceof ExpectedError) {
			return error.message.split('\n')[0];
		}
		throw error;
	}
}

export function reportOf(facts: Partial<Facts>): Report {
	const options = { settings: defaultSettings, only: [], access: { etcd: {}, kubernetes: {} } };
	return judgeRun({ facts, gaps: {} }, { name: '' }, options, facts.now ?? 0).report;
}

/** Gives each printed command to its planner. */
export class Trial {
	readonly refused: string[] = [];
	readonly tried = new Set<string>();

	judge(name: string, facts: Partial<Facts>): void {
		const report = reportOf(facts);
		assert.equal(report.crashed, undefined, name);
		const state = toClusterState(facts);
		const { causes, risks, hygiene } = explain(report);
		for (const { cause, steps } of causes) {
			this.#follow(`${name}: ${cause}`, steps, state);
			const all = steps.flatMap(step => [step, ...(step.byHand ?? [])]);
			const written = all.flatMap(({ commands = [], setFlags = [] }) => [...commands, ...setFlags]);
			const nameless = written.filter(words => /member add ''|[=,]=http/.test(words));
			this.refused.push(...nameless.map(words => `${name}: ${cause}: ${words}: It has an empty name.`));
		}
		for (const { check, remedy, subject } of [...risks, ...hygiene].flatMap(({ findings }) => findings)) {
			const text = subject.kind === 'member' ? remedy.replace(/\b(?:ID|NAME)`/g, `${subject.id}\``) : remedy;
			this.#follow(`${name}: ${check}`, [{ kind: 'manual', text }], state);
		}
	}

	/** A manual step with a command is for the case that the steps before it fail, so only waiting changes its state. */
	#follow(name: string, steps: readonly ActionStep[], printed: ClusterState): void {
		let [followed, waited] = [printed, printed];
		for (const step of steps) {
			const state = step.kind === 'manual' ? afterDemands(waited, step.text) : followed;
			for (const call of isKnown(step, state) ? callsOf(step) : []) {
				// The user chooses the member, so the command is right if the plan accepts any.
				const refusals = (/ (?:NAME|ID)$/.test(call) ? state.members : [{ id: '' }]).map(({ id }) =>
					findRefusal(call.replace(/ (?:NAME|ID)$/, ` ${id}`), state),
				);
				this.tried.add(Object.keys(planners).find(each => call.startsWith(each)) ?? '');
				this.refused.push(...(refusals.every(Boolean) ? [`${name}: ${call}: ${refusals[0]}`] : []));
			}
			followed = afterStep(callsOf(step).length > 0 ? followed : afterDemands(followed, step.text), step);
			waited = step.kind === 'wait' ? afterStep(waited, step) : waited;
		}
	}
}

/** Plans are printed only for the machine on which Quorum runs. */
export function asLocal({ hosts, ...facts }: Partial<Facts>): Partial<Facts> {
	return { ...facts, ...(hosts && { hosts: hosts.map(({ destination: _destination, ...host }) => host) }) };
}
