import { t } from '../base/localize.ts';
import { wholeMessage } from '../base/whole-message.ts';
import { type ManualStep } from '../model/action.ts';
import type { Layer } from '../model/layer.ts';
import type { Installation } from '../procedures/installation.ts';
import { stepsWithDoubt, type Remedy } from '../procedures/remedy.ts';
import { chainMeaning, fillReason, fillRemedy, type Meaning } from './chain-reasons.ts';
import { warnOfEmptyStart } from './empty-start.ts';
import { parseErrorChain, pathIn, type ErrorChain } from './error-chain.ts';
import { findChainLayer, isAboutControlPlanePod, isOfRuntime } from './error-layer.ts';
import { isOperationKnown } from './failures/failed-operation.ts';
import { clients, unknownContainer } from './programs.ts';
import { explainPull } from './pull-reasons.ts';
import { fillFiles, isFileRemedy, type ErrorFiles } from './rules/file-remedy.ts';
import { explanationsOf, type ExplainingRule } from './rules/lookup.ts';
import { isOfEtcd, type LogRule, type Target } from './rules/rule.ts';
import { adviseOnUnknownName } from '../procedures/setting-remedies.ts';
import { findMeantName } from './meant-name.ts';

/** Why a program fails, according to its log. */
export interface LogReason {
	/** The rule, or `TARGET/REASON`. */
	readonly id: string;
	/** The layer that is broken, which is not always that of the program. */
	readonly layer: Layer;
	/** Completes the sentence "It is down because …". */
	readonly because: string;
	readonly line: string;
	readonly steps: (at: Installation, files?: ErrorFiles) => ManualStep[];
	/** For a host that was read: without the advice to diagnose it. Default: `steps`. */
	readonly stepsOnHost?: LogReason['steps'];
	readonly target?: Target | undefined;
	/** The line shows only that the target did not respond, not why. */
	readonly isSymptom?: boolean | undefined;
	/** The program rejects one of its clients, and can work for all others. */
	readonly isOfClient?: boolean | undefined;
	/** No rule knows the message: the reason follows from its last words, and the address or path in it. */
	readonly isInferred?: boolean | undefined;
	/** The steps also start the program. */
	readonly includesStart?: boolean | undefined;
	/** The cure is to remove the etcd member and add it again. */
	readonly needsReplacement?: boolean | undefined;
	/** The flag without dashes and the file that the line names. */
	readonly flag?: string | undefined;
	readonly path?: string | undefined;
	/** A value of a setting that the line names. */
	readonly value?: string | undefined;
	/** Host and port, or the socket, of the target. */
	readonly address?: string | undefined;
}

export interface KeyedReason extends LogReason {
	/** Equal for reasons that say the same, in any language. */
	readonly key: string;
}

/** A reason with the rule that gave it, if any. */
export interface Match {
	readonly reason: KeyedReason;
	readonly rule?: ExplainingRule | undefined;
}

/** Who wrote a message. */
export interface Writer {
	/** Missing if it is not known. */
	readonly program?: string | undefined;
	/** What sentences call the program. */
	readonly name?: string | undefined;
	/** The text is a paste, which can contain output of other programs. */
	readonly isMixed?: boolean | undefined;
	/** It is a service in a journal that has nothing to do with etcd. */
	readonly isUnrelated?: boolean | undefined;
	/** The message did not end the program. */
	readonly goesOn?: boolean | undefined;
}

const longestMessage = 3000;

/** These run the other components in their own process. */
export const distributions: ReadonlySet<string> = new Set(['k3s', 'rke2', 'K3s/RKE2', 'kubelite']);

/** A distribution contains none of these, although it uses some of their words. */
const installers: readonly string[] = ['kubeadm', 'capi'];

const ownLayers: Readonly<Record<string, Layer>> = {
	containerd: 'runtime',
	crio: 'runtime',
	'cri-dockerd': 'runtime',
	dockerd: 'runtime',
	kubelet: 'kubelet',
	capi: 'controllers',
};

/** Explains an error. `lines` are all messages of the text, for rules that need a second one. */
export function matchMessage(message: string, writer: Writer, lines: readonly string[] = [message]): Match | undefined {
	const known = matchRule(message, writer, lines);
	return known && known.rule?.kind !== 'vague' ? known : (matchError(message, writer) ?? known);
}

/** The first rule that explains the message. Vague ones are last. */
export function matchRule(message: string, writer: Writer, lines: readonly string[] = [message]): Match | undefined {
	let vague: Match | undefined;
	for (const { rule, found } of explanationsOf(message.slice(0, longestMessage))) {
		if (!appliesTo(rule, writer)) {
			continue;
		}
		const other = rule.withLine ? firstMatch(rule.withLine, lines) : [];
		const match = other && { reason: reasonOfRule(rule, found, other, message, writer), rule };
		if (match && rule.kind !== 'vague') {
			return match;
		}
		vague ??= match;
	}
	return vague;
}

/** The match of `withLine`; empty without one. */
type OtherMatch = readonly string[] & Pick<RegExpExecArray, 'groups'>;

function reasonOfRule(
	rule: ExplainingRule,
	found: RegExpExecArray,
	other: OtherMatch,
	message: string,
	writer: Writer,
): KeyedReason {
	const isOwn = isWrittenBy(rule, writer.program);
	const program = isOwn ? writer.program : (rule.components?.[0] ?? writer.program);
	const name = nameSubject(rule, writer);
	const below = rule.layer === 'host' ? undefined : hostReasonIn(found, { program, name });
	if (below) {
		return { ...below, line: message };
	}
	// A group of an alternative that did not match is undefined.
	const groups = [...found.slice(1), ...other.slice(1)].filter(Boolean).map(value => wholeMessage(value));
	const values = [name, ...groups, '', ''];
	const advice = adviseOnName(rule, found, writer);
	const remedy = isFileRemedy(rule.remedy) ? rule.remedy : fillRemedy([rule], values);
	const meaning = {
		...fillReason(rule, values),
		remedy: advice === undefined ? remedy : () => advice,
		remedyOnHost: rule.onHost && fillRemedy(rule.onHost, values),
		layer: rule.layer === 'workloads' && isAboutControlPlanePod(found.input) ? 'setup' : rule.layer,
		isSymptom: rule.kind !== undefined,
	};
	return {
		...reasonOf(rule.id, meaning, message, program),
		target: rule.target,
		isOfClient: rule.isOfClient,
		needsReplacement: rule.needsReplacement,
		includesStart: rule.includesStart,
		flag: (
			found.groups?.['flag'] ?? (rule.counts === 'if-fatal' ? /^--[a-z][\w-]+/.exec(found[0])?.[0] : undefined)
		)?.replace(/^-+/, ''),
		value: found.groups?.['value'],
		path: found.groups?.['path'] ?? other.groups?.['path'] ?? pathIn(found.input),
	};
}

/** A message shows its program only if no other one writes it. Any client gets the answers that kubectl and etcdctl print. */
function nameSubject(rule: LogRule, writer: Writer): string {
	const { components } = rule;
	if (isWrittenBy(rule, writer.program)) {
		return components === undefined && isQuoting(writer) ? nameOf({}) : nameOf(writer);
	}
	const [only] = components?.length === 1 ? components.filter(each => !clients.has(each)) : [];
	return nameOf({ program: only, name: writer.program === undefined ? writer.name : undefined });
}

/** kubectl ends with its own errors. Others are those of the events and objects that it prints. */
function isQuoting({ program, goesOn }: Writer): boolean {
	return program === 'kubectl' && goesOn === true;
}

function adviseOnName({ unknownName }: ExplainingRule, found: RegExpExecArray, writer: Writer): string | undefined {
	if (unknownName === undefined) {
		return undefined;
	}
	const [name = ''] = (found.groups?.['flag'] ?? found.groups?.['value'] ?? found[1] ?? '').split(/[=\s]/);
	const meant = findMeantName(writer.program, unknownName, name);
	// The remedy for a value removes nothing.
	return unknownName === 'value' && meant === undefined ? undefined : adviseOnUnknownName(wholeMessage(name), meant);
}

/** If the error that a rule quotes is a fault of the host, the setting that the rule blames is not the cause. */
function hostReasonIn([whole, ...groups]: RegExpExecArray, writer: Writer): KeyedReason | undefined {
	return groups
		.filter(group => group?.includes(': ') && group.length < whole.length)
		.map(group => matchMessage(group, writer)?.reason)
		.find(reason => reason?.layer === 'host');
}

/** Explains an error that no rule knows by its operation, target and reason. */
function matchError(message: string, writer: Writer): Match | undefined {
	const text = message.slice(0, longestMessage);
	const pull = explainPull(text);
	if (pull) {
		return { reason: { ...reasonOf(`registry/${pull.id}`, pull, message, writer.program), target: 'registry' } };
	}
	const chain = parseErrorChain(text);
	const meaning = chain && chainMeaning(chain, nameActor(text, chain, writer));
	if (!chain || !meaning || !isOperationKnown(text, chain, writer)) {
		return undefined;
	}
	const { target, failure, path, address } = chain;
	const layer = findChainLayer(text, chain, writer.goesOn === true) ?? meaning.layer;
	const reason = reasonOf(`${target ?? 'other'}/${failure}`, { ...meaning, layer }, message, writer.program);
	return { reason: { ...reason, target, path, address, isInferred: true } };
}

/** kubectl prints the errors that the API server has with other servers, and the kubelet those of the runtime and of CNI plugins. */
function nameActor(text: string, { target, address }: ErrorChain, writer: Writer): string {
	if (text.includes('Error from server') && address !== undefined && target !== 'api-server') {
		return t('the API server');
	}
	const plugin = /plugin type=\\*"([\w-]{1,40})\\*"/.exec(text)?.[1];
	if (plugin !== undefined) {
		return t('the CNI plugin {0}', plugin);
	}
	if (isOfRuntime(text) && ownLayerOf(writer.program) !== 'runtime') {
		return t('the container runtime');
	}
	const isOwnRequest = target === 'api-server' && !/^\W{0,9}(?:\S+ +){0,2}Warning {2}/.test(text);
	return nameOf(isQuoting(writer) && !isOwnRequest ? {} : writer);
}

function reasonOf(
	id: string,
	{ because, key, remedy, remedyOnHost = remedy, layer, isSymptom }: Meaning,
	line: string,
	program: string | undefined,
): KeyedReason {
	const steps: LogReason['steps'] = (at, files) => warnOfEmptyStart(line, stepsOf(remedy, line)(at, files));
	const stepsOnHost = stepsOf(remedyOnHost, line);
	return { id, layer: layer ?? ownLayerOf(program), because, key, line, steps, stepsOnHost, isSymptom };
}

function stepsOf(remedy: Remedy, line: string): LogReason['steps'] {
	return (at, files) => {
		const configuration = /\bpath="(\/[\w./-]+)"/.exec(line)?.[1] ?? files?.configuration;
		return stepsWithDoubt(fillFiles(remedy, { ...files, configuration }), at);
	};
}

/** The layer of the configuration of a program. */
export function ownLayerOf(program: string | undefined): Layer {
	return ownLayers[program ?? ''] ?? 'setup';
}

function firstMatch(pattern: RegExp, lines: readonly string[]): string[] | undefined {
	const line = lines.find(each => pattern.test(each.slice(0, longestMessage)));
	return line === undefined ? undefined : (pattern.exec(line) ?? undefined);
}

function appliesTo(rule: LogRule, { program, isMixed, isUnrelated, goesOn }: Writer): boolean {
	if ((rule.counts === 'if-fatal' && goesOn) || (isUnrelated && isOfEtcd(rule))) {
		return false;
	}
	if (rule.needsComponent) {
		return program !== undefined && rule.components?.includes(program) === true;
	}
	const isForeign = distributions.has(program ?? '')
		? rule.components?.every(each => installers.includes(each))
		: rule.components?.join() === 'etcd' && /^(?:kubelet|kube-|containerd|crio)/.test(program ?? '');
	return (isMixed === true && !isForeign) || program === undefined || isWrittenBy(rule, program);
}

function isWrittenBy({ components }: LogRule, program: string | undefined): boolean {
	const isContained = (each: string): boolean => distributions.has(program ?? '') && !installers.includes(each);
	return components === undefined || components.some(each => each === program || isContained(each));
}

export function nameOf({ name, program }: Writer): string {
	switch (name ?? program) {
		case undefined:
		case unknownContainer:
			return t('the component');
		case 'etcd':
			return name ?? t('this member');
		case 'k3s':
			return 'K3s';
		case 'rke2':
			return 'RKE2';
		case 'capi':
			return 'Cluster API';
		default:
			return name ?? program ?? '';
	}
}
