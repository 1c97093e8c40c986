import { randomBytes } from 'node:crypto';
import { ExpectedError } from '../../../../base/errors.ts';
import { t } from '../../../../base/localize.ts';
import { componentIn } from '../../../../host/analysis/machine.ts';
import { workOf } from '../../../../host/changes/machine-work.ts';
import { hideSecrets } from '../../../../host/mask/placeholders.ts';
import { lookMs } from '../../../../host/node/shell.ts';
import type { FileChange } from '../../../../model/changes/file-change.ts';
import type { MachineChange } from '../../../../model/changes/machine-change.ts';
import { outputOf } from '../../../../net/route/command.ts';
import type { EditEffects } from '../../../changes/effects/edit-effects.ts';
import { digestScript } from '../../../changes/hosts/change-script.ts';
import { mayInterruptMember, mayStartMember } from '../../../changes/hosts/member-effects.ts';
import { memberComponents, memberProbeOf } from '../../../changes/hosts/member-probe.ts';
import type { NodeService, NodeWork, SavedFile } from '../../../changes/hosts/node-action.ts';
import { listInterruptions } from '../../../changes/hosts/node-notes.ts';
import type { HostWork } from '../../../changes/hosts/node-steps.ts';
import { findRestartObstacle } from '../../../changes/hosts/restart-obstacle.ts';
import {
	findEtcdOfApiServer,
	listBystanders,
	listServices,
	mayRestartKubelet,
	type HostChanges,
} from '../../../changes/hosts/services.ts';
import { chooseTimerSeconds } from '../../../changes/hosts/timer.ts';
import type { ChangeContext, TextChange } from '../../../changes/request.ts';
import { startOf, type MemberStart, type Risk } from '../../../guard/member-start.ts';
import type { FileDiff } from '../../../plan.ts';
import type { NodeLogin } from '../node-login.ts';
import { reviewEdits, type EditReview } from '../review-edits.ts';
import { demandKubeletAccess } from './kubelet-access.ts';
import { digestOf, toNewText } from './new-texts.ts';
import { readEdits } from './read-edits.ts';
import { seeMember, type SeenMember, type SeenMembers } from './see-member.ts';
import { demandNoTimer } from './unconfirmed.ts';

export type HostChange = FileChange | MachineChange | TextChange;

export interface PlannedHost extends HostWork {
	readonly diffs: readonly FileDiff[];
	/** Undefined without an edit. */
	readonly effects: EditEffects | undefined;
	readonly interruptions: readonly string[];
	/** None of the components that the work concerns is working. */
	readonly isDown: boolean;
	/** One of them has a process. */
	readonly isRunning: boolean;
	readonly isLeader: boolean;
	/** Set if the work can start or interrupt a member of etcd. */
	readonly start: MemberStart | undefined;
	/** What the guard has found. */
	readonly risks?: readonly Risk[];
}

export interface HostPlanning extends ChangeContext {
	readonly timerSeconds: number | undefined;
	seeMembers(): Promise<SeenMembers>;
}

/** Reads and checks all that a plan does on one host. Changes nothing. Throws `ExpectedError`. */
export async function planHostWork(
	login: NodeLogin,
	all: readonly HostChange[],
	planning: HostPlanning,
): Promise<PlannedHost> {
	const { machine, shell, ssh } = login;
	const { name, state } = machine;
	demandNoTimer(machine);
	const edits = await readEdits(
		shell,
		all.filter(change => change.kind === 'edit-file' || change.kind === 'write-file'),
	);
	const others = all.filter(change => change.kind !== 'edit-file' && change.kind !== 'write-file');
	await demandKubeletAccess(login, others, planning.run);
	const changes = { machine, edits, others };
	const services = listServices(changes);
	const review = edits.length > 0 ? await reviewEdits(shell, { host: name, edits }, planning.run) : undefined;
	const restarts = { services, replacesPods: review?.replacesPods === true };
	const obstacle = findRestartObstacle(changes, services, review?.setup);
	if (obstacle !== undefined) {
		throw new ExpectedError(obstacle);
	}
	const mayInterrupt = mayInterruptMember(changes, restarts);
	const survey =
		mayInterrupt || mayStartMember(changes, restarts)
			? seeMember(ssh.name, changes, { mayInterrupt, review }, await planning.seeMembers())
			: undefined;
	const salt = randomBytes(16).toString('hex');
	const work: NodeWork = {
		...describeWork(changes, services, planning),
		...quotaOf(review),
		...(survey && withMember(survey, services, login)),
		replacesPods: restarts.replacesPods,
		salt,
		files: await readFiles(login, changes, salt),
	};
	const texts = edits.map(edit => toNewText(name, salt, edit));
	return {
		host: ssh.name,
		work,
		texts,
		diffs: edits.map(({ path, before }, index) => ({
			name: `${name}:${path}`,
			before: hideSecrets({ host: name, path }, before),
			after: texts[index]?.text ?? '',
		})),
		effects: review?.effects,
		interruptions: listInterruptions(work, state),
		isDown: isDown(work, survey),
		isRunning: services.some(({ component }) => componentIn(state, component)?.process),
		isLeader: survey?.isLeader ?? false,
		start: survey && startOf(survey.condition, new Map(edits.map(({ path, after }) => [path, after])), 'forward'),
	};
}

function describeWork(
	{ machine: { name, state }, edits, others }: HostChanges,
	services: readonly NodeService[],
	{ planId, timerSeconds }: HostPlanning,
): Omit<NodeWork, 'replacesPods' | 'salt' | 'files'> {
	const works = others.map(workOf);
	const hasOldState = edits.length > 0 || others.some(({ kind }) => kind !== 'run-service');
	const etcdOfApiServer = findEtcdOfApiServer(services, state);
	const texts = [...edits.map(({ after }) => after), ...state.files.map(({ text }) => text)];
	return {
		planId,
		name,
		hostname: state.hostname,
		...(state.bootId !== undefined && { bootId: state.bootId }),
		access: others.flatMap(change => {
			const isRecursive = change.kind === 'set-access' && change.isRecursive === true;
			return workOf(change).accessOf.map(path => ({ path, isRecursive }));
		}),
		commands: [
			...edits.flatMap(({ target, newMode }) => (newMode === undefined ? [] : [['chmod', newMode, target]])),
			...works.flatMap(({ commands }) => commands),
		],
		undo: works.toReversed().flatMap(({ undo }) => undo),
		services,
		bystanders: listBystanders(services, state),
		mayRestartKubelet: mayRestartKubelet(state),
		...(etcdOfApiServer !== undefined && { etcdOfApiServer }),
		hasLinks: edits.some(({ path, target }) => path !== target),
		...(hasOldState && { timerSeconds: timerSeconds ?? chooseTimerSeconds(texts) }),
	};
}

function quotaOf(review: EditReview | undefined): Pick<NodeWork, 'quota'> {
	const [folder, bytes] = [review?.setup.etcdData?.path, review?.formerQuotaBytes];
	return folder === undefined || bytes === undefined ? {} : { quota: { database: `${folder}/member/snap/db`, bytes } };
}

/** A member that responds has started well, even if it has no leader or an alarm. */
function withMember(
	{ condition, hasAnswered, hadLeader }: SeenMember,
	services: readonly NodeService[],
	{ machine, ssh }: NodeLogin,
): Pick<NodeWork, 'votes' | 'member' | 'services'> {
	const names = memberComponents(machine.state).map(({ component }) => component);
	const own = services.find(({ component }) => names.includes(component));
	const hasStarted = own?.component === 'etcd' && hasAnswered;
	return {
		votes: condition,
		...(own && { member: { component: own.component, hadLeader, probe: memberProbeOf(ssh.name, machine.state) } }),
		services: services.map(service => (service === own && hasStarted ? { ...service, worked: true } : service)),
	};
}

function isDown({ services, member }: NodeWork, survey: SeenMember | undefined): boolean {
	const isIdle = !survey?.mayVote;
	return isIdle && services.length > 0 && services.every(each => !each.worked || each.component === member?.component);
}

async function readFiles({ shell }: NodeLogin, changes: HostChanges, salt: string): Promise<SavedFile[]> {
	const { machine, edits, others } = changes;
	const edited = edits.map(({ target, before, after, isNew }) => ({
		path: target,
		before: isNew ? 'missing' : digestOf(salt, before),
		after: digestOf(salt, after),
	}));
	const paths = [...new Set(others.flatMap(change => workOf(change).files))];
	const ran = paths.length > 0 ? await shell.run(digestScript(salt, paths).argv, { timeoutMs: lookMs }) : undefined;
	const digests = ran ? outputOf(machine.name, ran).split('\n') : [];
	const files = [...edited, ...paths.map((path, index) => ({ path, before: digests[index] ?? '' }))];
	const unusable = files.find(({ before }) => !/^(?:[\da-f]{64}|missing)$/.test(before));
	if (unusable) {
		throw new ExpectedError(t('{0} on {1} does not exist, or is not a regular file.', unusable.path, machine.name));
	}
	const repeated = files.find((file, index) => files.findIndex(({ path }) => path === file.path) < index);
	if (repeated) {
		throw new ExpectedError(t('Two changes concern {0} on {1}. Make them one at a time.', repeated.path, machine.name));
	}
	return files;
}
