import type { Run } from '../../../app/diagnosis.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { warnOfWiderListeners } from '../../../host/changes/propose/wider-listeners.ts';
import { nodeNameOf } from '../../../model/rancher.ts';
import type { EditedHost } from '../edited-host.ts';
import { describeFinding, isOfSecurity, type LintedEdit } from '../lint-edit.ts';
import { listEditedSettings, reverse, type EditedSettings, type SettingValues } from './edited-settings.ts';
import { listLosses } from './losses.ts';
import { describeNextUpgrade } from './next-upgrade.ts';
import { findNodeLoad, findRoomObstacle, offersLess } from './pod-room.ts';
import { reviewTokenSettings, warnOfLostTokens } from './token-settings.ts';
import { listWeakenings } from './weaker-security.ts';

export interface Risks {
	readonly warnings: readonly string[];
	readonly losses: readonly string[];
}

/** What the user must know about the edits of a host before the approval. A plan has each sentence once. */
export interface EditEffects extends Risks {
	/** One of the warnings is about security. */
	readonly lowersSecurity: boolean;
	readonly ofUndo: Risks;
	readonly notes: readonly string[];
	/** Further notes for a plan that leaves kubeadm's ConfigMaps as they are. */
	readonly upgradeNotes: readonly string[];
}

/** Throws `ExpectedError` if the edits would invalidate tokens, or leave running pods without room. */
export function judgeEdits(host: EditedHost, linted: readonly LintedEdit[], run: Run): EditEffects {
	const { facts } = run.collected;
	const all = listEditedSettings(host);
	const ofTokens = all.flatMap(settings => reviewTokenSettings(settings, host, run));
	const load = findNodeLoad(nodeNameOf(host.machine.state), facts);
	const obstacle = load && all.map(settings => findRoomObstacle(settings, load)).find(Boolean);
	if (obstacle !== undefined) {
		throw new ExpectedError(`${t('Running pods would no longer fit. No changes were made.')}\n${obstacle}`);
	}
	const added = linted.flatMap(each => each.added);
	const weakenings = [...warnOfWiderListeners(host), ...all.flatMap(listWeakenings)];
	const undone = all.map(reverse);
	return {
		warnings: [...weakenings, ...added.map(describeFinding), ...ofTokens],
		losses: [...all.flatMap(listLosses), ...(load ? [] : describeUncountedPods(all))],
		lowersSecurity: weakenings.length > 0 || added.some(isOfSecurity),
		ofUndo: {
			warnings: [...undone.flatMap(listWeakenings), ...undone.flatMap(warnOfLostTokens)],
			losses: [...undone.flatMap(listLosses), ...describeUncountedPods(undone)],
		},
		notes: linted.flatMap(({ notes }) => notes),
		upgradeNotes: [...all.flatMap(describeServingRequest), ...describeNextUpgrade(all, host, facts)],
	};
}

/** A rollout approves the request itself. */
function describeServingRequest({ before, after }: EditedSettings): string[] {
	const asks = (values: SettingValues): boolean =>
		(values.get('--rotate-server-certificates') ?? values.get('serverTLSBootstrap')) === 'true';
	return asks(after) && !asks(before)
		? [t("kubectl logs and exec fail for this node until the kubelet's request for a certificate is approved.")]
		: [];
}

function describeUncountedPods(all: readonly EditedSettings[]): string[] {
	return all.some(offersLess)
		? [t('The kubelet gets less room for pods, and ends those that no longer fit. Quorum has not checked which do.')]
		: [];
}

export function joinRisks(all: readonly Partial<Risks>[]): Risks {
	return {
		warnings: [...new Set(all.flatMap(({ warnings = [] }) => warnings))],
		losses: [...new Set(all.flatMap(({ losses = [] }) => losses))],
	};
}
