import { hasSecret } from '../../base/secrets.ts';
import { t } from '../../base/localize.ts';
import { minorOf, type Version } from '../../base/version.ts';
import type { Site } from '../../config/analysis/config-tree.ts';
import { locate } from '../../config/parse/locate.ts';
import { locationOf } from '../../config/parse/location.ts';
import type { ParsedFile } from '../../config/parse/manifest-set.ts';
import type { Component } from '../../config/schema/settings.ts';
import { testReleaseAt } from '../../config/upgrade/release-conditions.ts';
import type { Check, CheckSettings } from '../../engine/check.ts';
import { diagnose } from '../../engine/diagnose.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import type { PlainValue } from '../../model/fix.ts';
import type { SnapshotOnNode } from '../../model/snapshot-on-node.ts';
import type { UpgradeItem, UpgradeStage } from '../../report/upgrade/upgrade-report.ts';

/** A planned upgrade, with all that is known of its cluster. */
export interface Upgrade {
	/** The oldest release of the control plane. */
	readonly from: Version | undefined;
	readonly to: Version;
	/** The image that kubeadm gives a local etcd. */
	readonly etcdTag: string | undefined;
	/** The tag in `etcd.local.imageTag`, which can be a variable. */
	readonly etcdPin: string | undefined;
	/** Those of the user. */
	readonly files: readonly ParsedFile[];
	/** Those of the nodes, and what the API has of them. */
	readonly clusterFiles: readonly ParsedFile[];
	/** Of the cluster, or else of the user's files. */
	readonly components: readonly Component[];
	/** Empty without a cluster. */
	readonly facts: Partial<Facts>;
	readonly diagnosis: Report | undefined;
	readonly settings: CheckSettings;
	readonly nodeSnapshots: readonly SnapshotOnNode[];
}

/** An item, or a sentence that says what could not be checked. */
export type UpgradeResult = UpgradeItem | string;

export function toItem(
	stage: UpgradeStage,
	{ severity, message, remedy, check, key, location, fix }: Finding,
): UpgradeItem {
	return {
		stage,
		severity,
		message,
		remedy,
		check,
		...(key !== undefined && { key }),
		...(location && { location }),
		...(fix && !fix.edits.some(edit => 'value' in edit && showsSecret(edit.value)) && { fix }),
	};
}

/** The new name of a flag in a manifest comes with its value. */
function showsSecret(value: PlainValue): boolean {
	return typeof value === 'object' ? Object.values(value).some(showsSecret) : hasSecret(String(value));
}

/** Runs checks with the facts that the upgrade will change. */
export function findAfterUpgrade(
	{ facts, settings }: Upgrade,
	checks: readonly Check[],
	changed: Partial<Facts>,
): Finding[] {
	const report = diagnose(checks, { facts: { ...facts, ...changed }, gaps: {} }, settings, { name: '', takenAt: 0 });
	// The diagnosis does not have these findings.
	return findingsOf(report).map(({ key: _key, ...finding }) => finding);
}

/** Why the diagnosis could not run a check, after the name of what it is about. */
export function describeUnseen({ diagnosis }: Upgrade, id: string, topic: string): string[] {
	const verdict = diagnosis?.verdicts.find(({ check }) => check === id)?.verdict;
	if (!diagnosis || (verdict && verdict.kind !== 'unknown')) {
		return [];
	}
	return [t('{0}: {1}', topic, verdict?.reason ?? t('This data was not collected.'))];
}

/** Whether no cluster gets the objects of a file as they are written. */
export function isExample({ source }: ParsedFile): boolean {
	return source.doubt !== undefined || /^(?:```|~~~)/m.test(source.text);
}

/** Drops an item about a line that its template writes only for other releases, and lowers one for which that is not known. */
export function withReleaseTests(item: UpgradeItem, files: readonly ParsedFile[], to: Version): UpgradeItem[] {
	const { location } = item;
	const file = files.find(({ source }) => source.path === location?.file);
	const isWritten = file && location ? testReleaseAt(file, location.line, to.minor) : true;
	if (isWritten === undefined) {
		const doubt = t('Its template tests a version. Check whether it writes this line for {0}.', minorOf(to));
		const { fix: _fix, ...rest } = item;
		return [{ ...rest, severity: 'info', message: `${item.message} ${doubt}` }];
	}
	return isWritten ? [item] : [];
}

export function locateSite(site: Site | undefined, { files, clusterFiles }: Upgrade): Pick<UpgradeItem, 'location'> {
	const set = { files: [...files, ...clusterFiles] };
	const place = site && locate({ kind: 'field', document: site.document.id, path: site.path, part: 'value' }, set);
	return place ? { location: locationOf(place, set) } : {};
}
