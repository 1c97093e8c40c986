import { isHttp } from '../../../base/hosts.ts';
import { isMasked } from '../../../base/masks.ts';
import { addSetting } from './add-setting.ts';
import { removeSetting, setValue, type Correction } from './correction.ts';
import { listKubeadmValues } from './kubeadm-values.ts';
import { isRefused, listLintCorrections } from './lint-corrections.ts';
import { listClientValues, listMemberValues } from './member-values.ts';
import { listRenames } from './misspelled-names.ts';
import { isInRenamedFolder, listExistingFiles, listOwnValues, listUsualValues } from './own-values.ts';
import { listPeerValues, type Peer } from './peer-values.ts';
import { findMisspelled, ownByNature, type KnownValue, type OwnSetting, type Subject } from './subject.ts';
import { pairVolumes } from './volume-names.ts';

/** Each way in which the files of a component differ from what Quorum knows, with at most one edit for a setting. */
export function listCorrections(subject: Subject, peers: readonly Peer[]): Correction[] {
	const known = listKnownValues(subject, peers);
	const ofLint = listLintCorrections(subject);
	const byKey = Map.groupBy(known, ({ key }) => key);
	const all = [
		...listRenames(subject, known),
		...ofLint.filter(({ edit }) => edit.kind === 'rename'),
		...pairVolumes(subject, known),
		...[...byKey.values()].flatMap(values => compare(values, subject) ?? []),
		...ofLint.filter(({ edit }) => edit.kind === 'set'),
		...subject.settings.flatMap(own => (byKey.has(own.key) ? [] : (findExtra(own, subject, peers) ?? []))),
	];
	const isSame = (a: Correction, b: Correction): boolean => a.key === b.key || (a.own !== undefined && a.own === b.own);
	return all.filter((each, index) => !all.slice(0, index).some(earlier => isSame(earlier, each)));
}

/** For each key, the values of the first source that has any. */
function listKnownValues(subject: Subject, peers: readonly Peer[]): KnownValue[] {
	const { one, machine } = subject;
	const isEtcd = one.component === 'etcd';
	// Other nodes show only how such a value is spelled.
	const limit = (each: KnownValue): KnownValue =>
		ownByNature.test(each.key) || machine.state.rancher ? { ...each, isOnlyUsual: true } : each;
	const sources = [
		listUsualValues(subject),
		isEtcd ? listMemberValues(subject) : [],
		listPeerValues(peers, machine.state).map(limit),
		listKubeadmValues(subject).map(limit),
		listOwnValues(subject),
		isEtcd ? listClientValues(subject) : [],
	];
	return sources.flatMap((values, index) =>
		values.filter(({ key }) => !sources.slice(0, index).some(earlier => earlier.some(each => each.key === key))),
	);
}

/** A key can occur several times, as `EnvironmentFile` does. */
function compare(values: readonly KnownValue[], subject: Subject): Correction | undefined {
	const wrong = subject.settings.filter(({ key }) => key === values[0]?.key);
	const lacking = values.filter(({ value }) => {
		const at = wrong.findIndex(own => normalize(own.value) === normalize(value));
		return wrong.splice(at, at < 0 ? 0 : 1).length === 0;
	});
	const [[own, second], [known, other]] = [wrong, lacking];
	if (second || other) {
		return undefined;
	}
	if (!known) {
		return own && isTightLimit(own) ? removeSetting(own, 'mistake') : undefined;
	}
	if (!own) {
		return known.isOnlyUsual ? undefined : addSetting(known, subject);
	}
	const sign = judgeDifference(own, known, subject);
	return sign && setValue(own, known.value, known.origin, sign);
}

function normalize(value: string): string {
	return value.includes('://') ? value.split(',').toSorted().join() : value;
}

/** Undefined if the known value must not replace this one. */
function judgeDifference(own: OwnSetting, known: KnownValue, subject: Subject): Correction['sign'] | undefined {
	const { key, value } = own;
	if (value === '' || findMisspelled(value, [known.value]) !== undefined) {
		return isInUse(own, subject) ? undefined : 'mistake';
	}
	if (known.isOnlyUsual || isInUse(own, subject) || (covers(value, known.value) && !isRefused(own, subject))) {
		return undefined;
	}
	// The mask hides the path of a probe that is no known page.
	if (isMasked(value)) {
		return key.endsWith('Probe.httpGet.path') ? 'differs' : undefined;
	}
	// Another file can be another key, another CA or another program.
	if (/^-?\//.test(value) && !key.includes('Probe.')) {
		return isInRenamedFolder(value, known.value) ? 'mistake' : undefined;
	}
	if (known.value.includes('://')) {
		const isUrls = value.split(',').every(item => isHttp(item.replace(/^[^=/]*=/, '')) || item.startsWith('unix'));
		return isUrls ? 'differs' : 'mistake';
	}
	// The other items of a list would be lost.
	if (value.split(',').length > known.value.split(',').length) {
		return undefined;
	}
	return isRefused(own, subject) || isTightLimit(own) ? 'mistake' : 'differs';
}

/** Whether these addresses or URLs serve all the known ones, as `0.0.0.0` or a longer list does. */
function covers(value: string, known: string): boolean {
	const items = value.split(',');
	const onAll = (item: string): string => item.replace(/\d{1,3}(?:\.\d{1,3}){3}(?=:|$)/, '0.0.0.0');
	return known.split(',').every(item => items.includes(item) || items.includes(onAll(item)));
}

/** A file that exists is the one that was meant. The kubelet creates the folder of a volume, whatever its path is. */
function isInUse({ value }: OwnSetting, { machine }: Subject): boolean {
	return listExistingFiles(machine.state).includes(value);
}

/** A setting that neither the nodes that work nor kubeadm have. */
function findExtra(own: OwnSetting, subject: Subject, peers: readonly Peer[]): Correction | undefined {
	const isMistake = isRefused(own, subject) || isTightLimit(own);
	// A standby can have the same mistake, and look healthy.
	const isOfPeer = peers.some(({ settings }) =>
		settings.some(({ key, value }) => key === own.key && !(isMistake && value === own.value)),
	);
	// Without peers, a file that is gone is more likely than a flag that was added by mistake.
	const namesFile = own.value.startsWith('/') && peers.length === 0;
	const isOptional = own.key.includes('--') || own.form === 'directive' ? !namesFile : isMistake;
	return isOptional && !isOfPeer ? removeSetting(own, isMistake ? 'mistake' : 'extra') : undefined;
}

/** Source: systemd's default for open files. No component runs with fewer bytes, files, threads or seconds of CPU. */
const leastLimit = 1024;

export function isTightLimit({ key, value }: OwnSetting): boolean {
	const isLimit = /^(?:Limit(?:NOFILE|NPROC|AS|DATA|FSIZE|STACK|CPU)|Memory(?:Max|Limit)|TasksMax)$/.test(key);
	// For a flag, 0 stands for the default.
	const isSize = /^--.*-bytes$/.test(key) && Number(value) > 0;
	const isInstant = /^--.*-(?:timeout|deadline|duration)$/.test(key) && /^[1-9](?:ms|[uµn]s)$/.test(value);
	return isInstant || ((isLimit || isSize) && value !== '' && Number(value) < leastLimit);
}
