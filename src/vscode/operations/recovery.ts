import { window } from 'vscode';
import type { Survey } from '../../operations/run/recover/recover.ts';
import { t } from '../../base/localize.ts';
import { isAssessed } from '../../operations/recovery/assessment.ts';
import { isRecovery, type Way } from '../../operations/recovery/decide.ts';
import { wayInWords } from '../../operations/recovery/survey-text.ts';

/** Prompts for a method, the best one first, with reasons and possible losses. */
export async function chooseWay({ decision }: Survey): Promise<Way | undefined> {
	const items = decision.ways.filter(isRecovery).map((way, index) => ({
		label: wayInWords(way.kind),
		description: index === 0 ? t('recommended') : '',
		detail: [...way.reasons, ...way.losses].join(' '),
		way,
	}));
	const placeHolder = t('Select a recovery method. You can review the plan before it runs.');
	return (await window.showQuickPick(items, { placeHolder, ignoreFocusOut: true }))?.way;
}

/** Prompts for the host whose data is kept. The page next to the prompt lists all keys of each side. */
export async function chooseSource({ decision, assessments }: Survey): Promise<string | undefined> {
	const items = (decision.choice?.hosts ?? []).map(label => {
		const { ownKeys, disk } = assessments.filter(isAssessed).find(({ host }) => host.name === label) ?? {};
		return {
			label,
			description: t('revision {0}', disk?.database?.revision ?? '?'),
			detail: ownKeys?.count
				? t('Keys that only this side has: {0}, such as {1}', ownKeys.count, ownKeys.kept.slice(0, 3).join(', '))
				: '',
		};
	});
	const title = decision.choice?.reasons[0] ?? '';
	const placeHolder = t('Select the host whose data you keep. The other data is moved aside on its host.');
	return (await window.showQuickPick(items, { title, placeHolder, ignoreFocusOut: true }))?.label;
}

/** Prompts for a saved snapshot or any file. `undefined` if the user cancels. */
export async function chooseSnapshot(
	{ snapshots }: Pick<Survey, 'snapshots'>,
	foreign: Survey['foreignSnapshots'] = [],
): Promise<string | undefined> {
	const other = { label: t('Other file…'), path: undefined };
	const saved = [...snapshots, ...foreign].map(({ path, takenAt, revision }, index) => ({
		label: path,
		detail: index < snapshots.length ? '' : t('From an earlier cluster with the same ID'),
		description: t('{0}, revision {1}', new Date(takenAt).toLocaleString(), revision),
		path,
	}));
	const placeHolder = t('Select a snapshot. Quorum verifies it before it shows the plan.');
	const chosen =
		saved.length === 0 ? other : await window.showQuickPick([...saved, other], { placeHolder, ignoreFocusOut: true });
	if (chosen !== other) {
		return chosen?.path;
	}
	return (await window.showOpenDialog({ title: placeHolder }))?.[0]?.fsPath;
}
