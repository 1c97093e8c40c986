import { isMasked } from '../../../base/masks.ts';
import type { Location } from '../../../model/finding.ts';
import { hostFileName } from '../../../model/host.ts';
import type { Correction } from './correction.ts';
import { fitsTopic, isQuoted } from './error-signs.ts';
import { isTightLimit } from './list-corrections.ts';
import { isEssential } from './safe-corrections.ts';
import { exits, isRecentlyEdited, type Subject } from './subject.ts';

/** What shows that a component fails. */
export interface Failure {
	readonly errors: readonly string[];
	readonly location?: Location | undefined;
	/**
	 * `other`: it has a reason that need not be a setting, such as a full disk. `symptom`: it only waits or fails its probe.
	 * `unknown`: no rule knows its error. `log`: a rule knows it.
	 */
	readonly reason: 'other' | 'symptom' | 'unknown' | 'log';
}

/** The corrections that the failure points to: by their line, by their name or value, by its kind, or as the only difference. */
export function tieCorrections(
	all: readonly Correction[],
	failure: Failure,
	subject: Subject,
	hasPeers: boolean,
): Correction[] {
	const stops = exits(subject.one, subject.machine.state);
	// A program that runs names many settings that it accepts.
	const suspects = all.filter(({ sign }) => sign !== 'extra' || stops);
	const named = suspects.filter(each => isAtLine(each, failure, subject) || isNamed(each, failure.errors));
	const mistakes = all.filter(({ sign }) => sign === 'mistake');
	if (named.length > 0) {
		// A misspelled directive hides all the flags that it sets.
		const hidden = named.every(({ sign }) => sign === 'missing') ? mistakes.filter(isOfCommand) : [];
		const certain = named.filter(({ sign }) => sign === 'mistake');
		return [hidden, certain, named].find(({ length }) => length > 0) ?? [];
	}
	if (failure.reason === 'other') {
		return [];
	}
	const fitting = suspects.filter(each => isOfTopic(each, failure.errors, hasPeers));
	const differing = suspects.filter(each => isOnlyDifference(each, failure, subject));
	const choices = [fitting.filter(each => mistakes.includes(each)), mistakes, fitting, differing];
	const first = choices.find(({ length }) => length > 0) ?? [];
	return first.length === 1 ? first : [];
}

function isOfCommand({ key }: Correction): boolean {
	return /^(?:Environment|ExecStart)/.test(key);
}

function isAtLine(
	{ own, path, sign }: Correction,
	{ location, errors }: Failure,
	{ machine, settings }: Subject,
): boolean {
	if (!own || location?.file !== hostFileName(machine, path) || location.line !== own.line || sign === 'extra') {
		return false;
	}
	const isAlone = settings.filter(each => each.path === path && each.line === own.line).length === 1;
	return isAlone || sign === 'mistake' || isQuoted(own.name, errors);
}

function isNamed({ key, own, value = '', sign }: Correction, errors: readonly string[]): boolean {
	const names = [key, own?.key ?? key].map(each => each.replace(/^.* --/, '--'));
	if (names.some(name => hasName(name, errors))) {
		return true;
	}
	const split = (text: string): string[] => (isMasked(text) ? [] : text.split(/[\s,=]|\w{1,10}:\/\//));
	const wrong = split(own?.value ?? '').filter(
		word => !split(value).includes(word) && !/^[\d.]{1,6}\w{0,2}$/.test(word),
	);
	// A file is missing in the container if its volume is elsewhere.
	const isUnmounted =
		key.startsWith('volume') && sign !== 'differs' && value.startsWith('/') && isQuoted(value, errors);
	// A client names the address that the component no longer serves.
	const lost = key.startsWith('--listen-') && own ? split(value).filter(word => !split(own.value).includes(word)) : [];
	return isUnmounted || [...wrong, ...lost].some(word => hasWord(word, errors));
}

/** As a flag, or in words such as "election timeout" and `ElectionTimeout`. */
function hasName(key: string, errors: readonly string[]): boolean {
	const toWords = (text: string): string =>
		` ${text
			.replace(/([a-z\d])([A-Z])/g, '$1 $2')
			.toLowerCase()
			.replace(/[^a-z\d]+/g, ' ')
			.trim()} `;
	const name = key.startsWith('--')
		? key
		: key
				.replace(/\[[^[\]]*\]/g, '')
				.split('.')
				.slice(-3)
				.join('.');
	if (!toWords(name).trim().includes(' ')) {
		return key.startsWith('--') && hasWord(key, errors);
	}
	// `--peer-cert-file` does not name `--cert-file`, and neither does a longer flag.
	const withoutOthers = (error: string): string => error.replace(/--[\w-]+/g, flag => (flag === key ? flag : '|x|'));
	return errors.some(error => toWords(withoutOthers(error).replace(/\[\d+\]/g, '')).includes(toWords(name)));
}

function hasWord(word: string, errors: readonly string[]): boolean {
	const isWhole = (error: string): boolean =>
		error
			.split(word)
			.slice(1)
			.some(rest => !/^[\w-]/.test(rest));
	return isQuoted(word, errors) && errors.some(isWhole);
}

function isOfTopic({ key, own, value = '', sign }: Correction, errors: readonly string[], hasPeers: boolean): boolean {
	if (own && /^(?:Limit|Memory|Tasks)/.test(key)) {
		const isExhausted = errors.some(error => !error.includes('Main process exited') && fitsTopic(key, [error]));
		return isTightLimit(own) || (hasPeers && isExhausted);
	}
	const isOtherScheme = own?.value.includes('://') && own.value.includes('https:') !== value.includes('https:');
	return sign !== 'extra' && fitsTopic(isOtherScheme ? 'scheme' : key, errors);
}

/** Nodes differ on purpose in their tuning. So only a setting counts without which nothing works, and only in a file that was just edited. */
function isOnlyDifference(
	{ sign, origin, key, path }: Correction,
	{ reason, errors }: Failure,
	subject: Subject,
): boolean {
	if (sign === 'extra' || !isRecentlyEdited(path, subject.machine.state)) {
		return false;
	}
	const isOfNetwork = /urls$|servers$|address$|port$|Probe\.|^hostNetwork$/.test(key);
	// Only a probe needs the port for metrics.
	const isOptional = key.includes('metrics') && subject.one.supervisor === 'service';
	if (isOfNetwork) {
		return !isOptional && (reason !== 'log' || fitsTopic('network', errors));
	}
	const isNeeded =
		isEssential(key) || /(?:file|kubeconfig|certificate|-key)$|^(?:User|ExecStart|image)$|^volume/i.test(key);
	return reason !== 'log' && isNeeded && (origin !== 'kubeadm' || sign === 'missing');
}
