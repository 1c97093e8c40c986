import type { Run } from '../../../app/diagnosis.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { yamlText } from '../../../base/yaml-text.ts';
import type { Machine } from '../../../host/analysis/machine.ts';
import type { NodeInCluster } from '../../../host/changes/kubeadm-settings.ts';
import { inOneRun } from '../../../net/route/one-run.ts';
import { planOfTrials } from '../../changes/changes-plan.ts';
import { describeRejection, TokensRejected } from '../../changes/effects/token-settings.ts';
import { describeFinding, isOfSecurity } from '../../changes/lint-edit.ts';
import type { ChangeContext, ChangeTarget } from '../../changes/request.ts';
import { planId } from '../../maintenance/parts.ts';
import { lintRollout, readKubeadmFile, type KubeadmFile } from '../../rollout/kubeadm-file.ts';
import { listHandFlags, listNotes, listWarnings } from '../../rollout/notes.ts';
import { describeOverwrites } from '../../rollout/overwrites.ts';
import type { Rollout, RolloutRequest } from '../../rollout/request.ts';
import { demandNodes, isControlPlane, listKubeadmNodes, refuseManaged } from '../../rollout/rollout-nodes.ts';
import { readSettings } from '../../rollout/settings.ts';
import { diagnoseTarget } from '../changes/diagnose-target.ts';
import { logInToNode, type NodeLogin } from '../changes/node-login.ts';
import { prepareStages } from '../changes/prepare-hosts.ts';
import { compareConfigurations } from './compare-configurations.ts';
import { prepareConfigMaps, readConfigMaps } from './config-maps.ts';
import { Beside } from './copy-files.ts';
import { mergeNode } from './merge-node.ts';
import { Kubeadm } from './render.ts';
import { addApprovals } from './serving-steps.ts';
import { findInterrupted } from './unconfirmed.ts';

/** The plan that makes a kubeadm cluster run with a file. Changes nothing. Throws `ExpectedError` with the reason for a refusal. */
export function planRollout(request: RolloutRequest, target: ChangeTarget, signal: AbortSignal): Promise<Rollout> {
	return inOneRun(() => planOrFindInterrupted(request, target, signal));
}

async function planOrFindInterrupted(
	request: RolloutRequest,
	target: ChangeTarget,
	signal: AbortSignal,
): Promise<Rollout> {
	const file = readKubeadmFile(request);
	const run = await diagnoseTarget(target, signal);
	signal.throwIfAborted();
	refuseManaged(run.collected.facts);
	const logins = await Promise.all(listKubeadmNodes(run).map(({ name }) => logInToNode(target, run, name, signal)));
	const interrupted = await findInterrupted(logins, request);
	if (interrupted) {
		return { plan: interrupted, isResumed: true, handFlags: [], notes: [] };
	}
	demandNodes(run, 'control-plane');
	const createdAt = Date.now();
	return planNew(request, file, logins, { planId: planId(createdAt, 'apply'), target, run, signal }, createdAt);
}

async function planNew(
	request: RolloutRequest,
	file: KubeadmFile,
	logins: readonly NodeLogin[],
	context: ChangeContext,
	createdAt: number,
): Promise<Rollout> {
	const { name } = request;
	const stored = await readConfigMaps(context);
	const present = { cluster: stored.cluster.text, kubelet: stored.kubelet.text };
	const version = String(readSettings(present.cluster, '').get('kubernetesVersion')?.value ?? '');
	const targets = { kubernetes: version.replace(/^v/, '') };
	const findings = lintRollout(present, [file.source], targets);
	const compared = await compareConfigurations(present, file, name, await openKubeadm(logins, version));
	if (compared.next.kubelet !== present.kubelet) {
		demandNodes(context.run, 'all');
	}
	const beside = new Beside(request);
	const nodes = await Promise.all(
		logins.map(login => mergeNode(login, placeInCluster(login.machine, logins, context.run), compared, beside)),
	);
	// The review of each node warns of those that are copied to it.
	lintRollout(present, await beside.list(), targets);
	const files = nodes.flatMap(node => node.files);
	const notes = [...new Set([...file.notes, ...listNotes(files), ...nodes.flatMap(node => node.notes)])];
	const changed = nodes.filter(({ stages }) => stages.length > 0);
	const overwrites = describeOverwrites(
		files,
		present,
		compared.next,
		logins.map(({ machine }) => machine),
		context.run,
	);
	const ofConfigMaps = await prepareConfigMaps(stored, compared.next, context, overwrites !== undefined);
	const staged = changed.length > 0 ? await prepareStages(changed, context).catch(inTermsOfFile) : undefined;
	const prepared = [staged && (await addApprovals(staged, files, context)), ofConfigMaps].filter(
		each => each !== undefined,
	);
	// The manifests of the nodes have most of these findings too, in words that can differ.
	const ofNodes = prepared.flatMap(each => each.warnings ?? []);
	const onlyOfFile = findings.filter(finding => !ofNodes.some(warning => warning.startsWith(finding.title)));
	const warnings = [...onlyOfFile.map(describeFinding), ...listWarnings(files), ...(overwrites ?? [])];
	const lowersSecurity = findings.some(isOfSecurity) || prepared.some(each => each.lowersSecurity);
	const title = t('Roll out {0}', name.replace(/^.*[/\\]/, ''));
	const plan =
		prepared.length > 0
			? {
					...planOfTrials({ title, reasons: notes, warnings, prepared, createdAt }, context),
					rollout: await beside.identify(context.planId),
				}
			: undefined;
	const isIncomplete = nodes.some(node => node.isIncomplete);
	return { plan, lowersSecurity, isIncomplete, handFlags: listHandFlags(files), notes };
}

/** The review of a node names flags, and the user edits a ClusterConfiguration. */
function inTermsOfFile(error: unknown): never {
	if (!(error instanceof TokensRejected)) {
		throw error;
	}
	const advice = t('Keep the old values. In apiServer.extraArgs, replace the items of these names with:');
	throw new ExpectedError([describeRejection(), advice, yamlText(error.working).trimEnd()].join('\n'));
}

/** That of the first control plane node, if all have the cluster's version. */
async function openKubeadm(logins: readonly NodeLogin[], version: string): Promise<Kubeadm> {
	const all = logins.filter(({ machine }) => isControlPlane(machine)).map(login => new Kubeadm(login));
	await Promise.all(all.map(kubeadm => kubeadm.demandVersion(version)));
	const [first] = all;
	if (!first) {
		throw new ExpectedError(t('A rollout needs all control plane nodes.'), { next: 'check-nodes' });
	}
	return first;
}

function placeInCluster(machine: Machine, logins: readonly NodeLogin[], { collected: { facts } }: Run): NodeInCluster {
	return { machine, others: logins.map(login => login.machine).filter(other => other !== machine), facts };
}
