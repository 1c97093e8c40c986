import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import type { Finding, Proposal, ShownChange } from '../../model/finding.ts';
import { describeRollout } from '../../procedures/rollout-remedies.ts';
import type { ManifestSet } from '../parse/index.ts';
import type { Component } from '../schema/settings.ts';
import { hasProposal } from './proposal-fix.ts';
import { concernedBy, shownChange } from './proposed-changes.ts';

/** The findings of several members often have the same proposal, and each change is tried with all lint rules. */
const changesIn = memoize((_set: ManifestSet) => new Map<string, ShownChange | undefined>());

/**
 * Compares the proposal of a finding with the current files. The running member decides that the finding exists: a file
 * that already has the fix gets no second change, and the remedy becomes the step that applies it.
 */
export function withProposedChange(placed: Finding, set: ManifestSet): Finding {
	const { change: _, notApplied, ...rest } = placed;
	const { message, remedy } = notApplied ?? rest;
	const finding = { ...rest, message, remedy };
	const { proposal } = finding;
	if (!proposal) {
		return finding;
	}
	const change = changeOf(finding, proposal, set);
	const open = change ? { ...finding, change } : finding;
	const changed = concernedBy(proposal, set).filter(({ component }) => hasProposal(component, proposal));
	if (changed.length === 0) {
		return open;
	}
	const files = [...new Set(changed.map(({ file }) => file.source.path))];
	const sentences = [
		t('The fix is already in {0}.', files.join(', ')),
		t('Compare the whole file with what runs: its other differences are applied, too.'),
		...new Set(changed.map(({ component }) => applyStep(component))),
		change ? finding.remedy : t('Change one node at a time, and only while the cluster tolerates a failure.'),
	];
	return {
		...open,
		// First, because one-line views cut the end.
		message: change ? message : t('Changed, not yet applied: {0}', message),
		remedy: sentences.join(' '),
		notApplied: { files, message, remedy },
	};
}

function changeOf(finding: Finding, proposal: Proposal, set: ManifestSet): ShownChange | undefined {
	const known = changesIn(set);
	const key = JSON.stringify(proposal);
	if (!known.has(key)) {
		known.set(key, shownChange(finding, set));
	}
	return known.get(key);
}

function applyStep({ origin, root: { document } }: Component): string {
	if (document.kind === 'static-pod') {
		return t('Copy the manifest over the one in /etc/kubernetes/manifests on its node, which restarts the pod.');
	}
	if (origin === 'kubeadm' && !document.isPart) {
		return describeRollout();
	}
	if (origin === 'kubeadm') {
		return t(
			'Apply the file with the tool that manages the cluster. Cluster API then replaces the control plane machines.',
		);
	}
	return origin === 'systemd-unit'
		? t('Copy the unit to its host, run `systemctl daemon-reload`, and restart the service.')
		: t('Deploy the file, and restart the process that reads it.');
}
