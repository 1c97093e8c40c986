import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { ExplainedCause } from '../../engine/explain.ts';
import type { Suspect } from '../../engine/suspects.ts';
import { listInterruptedAt } from '../../etcd/analysis/votes.ts';
import { fitsTopic } from '../../host/changes/propose/error-signs.ts';
import { turnsProtectionOff } from '../../host/changes/propose/protections.ts';
import { findChanges } from '../../model/changes/find-changes.ts';
import type { Facts } from '../../model/facts.ts';
import type { LeadItem } from '../../model/shapes/lead-shape.ts';
import { findRecentChanges } from '../recent-changes.ts';
import { fillAlias, neutralize, ownAlias, type Difference } from './compare-sheets.ts';
import { findDifferences, isChanged, isKeyQuoted, isValueQuoted } from './differences.ts';
import type { LeadSource, Part } from './lead-source.ts';
import { toDifferenceItem } from './lead-words.ts';
import { findTrouble, type Trouble } from './trouble.ts';
import { isSecuritySetting } from '../../procedures/security-settings.ts';
import { findMeantName } from '../../logs/meant-name.ts';

/** With the value of its peers, a member could start without its data, or as another member. */
const ofData =
	/data-?dir|wal-dir|root-dir|WorkingDirectory|datastore|etcd-prefix|encryption|force-new-cluster|initial-cluster|^image$|^version$/;

/** The difference that the evidence of a cause points to. A difference alone is no suspect: real nodes differ. */
export function findSuspect(
	facts: Partial<Facts>,
	cause: ExplainedCause,
	sources: readonly LeadSource[],
): Suspect | undefined {
	// The causes of etcd read the settings that they are about. A node that has lost its address differs in many.
	if (!/^(?:host|kubernetes)\//.test(cause.cause) || cause.cause === 'host/address-missing') {
		return undefined;
	}
	// The Service has the right address, and the other nodes can be as wrong as this one.
	if (cause.cause === 'kubernetes/dns-address-wrong') {
		return undefined;
	}
	// The correction would start a member without its data.
	if (facts.hosts?.some(host => 'state' in host && host.state.etcdData && !host.state.etcdData.databaseBytes)) {
		return undefined;
	}
	const trouble = findTrouble(facts, cause.findings, sources);
	const changes = findRecentChanges(facts, trouble, sources);
	const errors = [cause.because, ...cause.evidence];
	const weighed = findDifferences(facts, trouble, sources, { errors, changes }).flatMap(([first, ...others]) => {
		if (!first || !canCopyFromPeers(first)) {
			return [];
		}
		// Many clusters differ from kubeadm on purpose.
		const isOdd = first.peers.length > 0 || isChanged(first, changes);
		// Without the ClusterConfiguration, the baseline has only defaults, such as an etcd on the same node.
		const isGuessed = first.peers.length === 0 && !facts.kubeadmConfig?.config;
		if (isGuessed && (!isOdd || first.key.startsWith('--etcd-'))) {
			return [];
		}
		const weight = weigh(first, cause, errors, isOdd && isOfBroken([first, ...others], trouble));
		return weight > 0 ? [{ weight, first, others }] : [];
	});
	const [best] = weighed.sort((a, b) => b.weight - a.weight);
	if (!best) {
		return undefined;
	}
	// A setting of etcd can break the API server while the member votes.
	const aliases = [best.first, ...best.others].flatMap(({ sheet }) =>
		sheet.component === 'etcd' ? sheet.aliases : [],
	);
	const interrupts = listInterruptedAt(aliases, facts);
	return { ...describeSuspect(toDifferenceItem(best.first, best.others), best.first), interrupts };
}

/** The address and the data of a node cannot be read from its peers. Their mode of a file can be less safe. */
function canCopyFromPeers({ sheet, key, own, expected, peers }: Difference): boolean {
	// With one peer, nothing shows which part of a value is its own.
	const isOfNode = peers.length === 1 || /listen|advertise|bind|node-ip/.test(key);
	const isVolumeOfData = sheet.component === 'etcd' && /^volume(?!.*cert)/.test(key);
	const usual = expected?.value ?? '';
	const hasOtherAddress = usual.includes(ownAlias)
		? own !== undefined && !neutralize(own.value, sheet).includes(ownAlias)
		: isOfNode && peers.some(peer => neutralize(usual, peer).includes(ownAlias));
	// A probe protects nothing.
	const isLessSafe = expected !== undefined && !key.includes('Probe') && turnsProtectionOff(key, own?.value, usual);
	return (
		!isLessSafe &&
		!hasOtherAddress &&
		!isVolumeOfData &&
		!key.endsWith(' mode') &&
		!ofData.test(key) &&
		!sheet.listsFiles &&
		sheet.kind !== 'status'
	);
}

/** Whether each instance that fails has the difference. */
function isOfBroken(alike: readonly Difference[], { lowest }: Trouble): boolean {
	const has = ({ component, node }: Part): boolean =>
		alike.some(({ sheet }) => sheet.node === node && [component, ''].includes(sheet.component));
	const observed = lowest.filter(({ isObserved }) => isObserved);
	return lowest.length > 0 && (observed.length > 0 ? observed : lowest).every(has);
}

/** 0 if nothing points to it. Only a value that the evidence quotes can move the line that a cause has. */
function weigh(difference: Difference, cause: ExplainedCause, errors: readonly string[], separates: boolean): number {
	const { key, own, expected } = difference;
	const { location, action } = cause;
	// Its steps have the usual value already.
	if (location && expected && action.split(/[\s,]+|\.(?: |$)/).includes(expected.value)) {
		return 0;
	}
	// They say what to do with a name that only this instance has.
	if (!expected && action.includes(`"${key}"`)) {
		return 0;
	}
	if (location && own?.location?.file === location.file && own.location.line === location.line) {
		return (expected && !expected.isDigest) || findChanges(cause.steps).length > 0 ? 4 : 0;
	}
	const lacksScheme = own && expected?.value.includes('://') && own.value.includes(':') && !own.value.includes('://');
	if (
		own &&
		expected &&
		(lacksScheme ? errors.some(text => text.includes(own.value)) : isValueQuoted(difference, errors))
	) {
		return 3;
	}
	if (location) {
		return 0;
	}
	if ((separates || expected) && isKeyQuoted(difference, errors)) {
		return 2;
	}
	const isOtherScheme = own && expected && own.value.includes('https:') !== expected.value.includes('https:');
	return separates && fitsTopic(isOtherScheme ? 'scheme' : key, errors) ? 1 : 0;
}

function describeSuspect(item: LeadItem, difference: Difference): Omit<Suspect, 'interrupts'> {
	const { text, location, nodes = [] } = item;
	const correction = fillAlias(describeCorrection(item, difference), difference, nodes);
	const sentences = [
		correction,
		...(correction.includes(ownAlias) ? [t('{0} stands for the name or address of the node.', ownAlias)] : []),
		...(/\/systemd\//.test(location?.file ?? '') ? [t('Then run `systemctl daemon-reload`.')] : []),
		...(nodes.length > 1 ? [t('Change one node at a time.')] : []),
	];
	return { evidence: t('This difference matches the error: {0}', text), advice: sentences.join(' '), location };
}

function describeCorrection(
	{ setting = '', value, expected, nodes = [], component }: LeadItem,
	whole: Difference,
): string {
	const where = component === undefined ? namesOf(nodes) : t('{0} on {1}', component, namesOf(nodes));
	// A long value is shown without its middle.
	if (expected !== undefined && expected === whole.expected?.value && !/ (?:subject|issuer)$/.test(setting)) {
		return t('Unless the difference is intended, set {0} of {1} to {2}.', setting, where, expected);
	}
	const isExtra = value !== undefined && expected === undefined;
	const meant = isExtra && setting.startsWith('--') ? findMeantName(component ?? '', 'flag', setting) : undefined;
	if (meant !== undefined && !setting.startsWith('--experimental-')) {
		return t('Rename {0} of {1} to {2}.', setting, where, meant);
	}
	return isExtra && !isSecuritySetting(setting)
		? t('Unless the difference is intended, correct or remove {0} of {1}.', setting, where)
		: t('Find out why {0} of {1} differs. Keep a copy before you correct it.', setting, where);
}
