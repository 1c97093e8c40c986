import type { Run } from '../../../app/diagnosis.ts';
import { ExpectedError } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { componentIn } from '../../../host/analysis/machine.ts';
import { findMisspelled } from '../../../host/changes/propose/subject.ts';
import { findComponent, isWorking, listOtherMachines, type EditedHost } from '../edited-host.ts';
import { readValues, splitList, type EditedSettings, type SettingValues } from './edited-settings.ts';

const api = 'kube-apiserver';

/** The API server accepts a service account token only if each of these lists has the value of the token. */
const tokenFlags = ['service-account-issuer', 'api-audiences', 'service-account-key-file'] as const;
type TokenFlag = (typeof tokenFlags)[number];

/** One occurrence of a flag, without dashes. */
export interface Argument {
	readonly name: string;
	readonly value: string;
}

/** The API server would reject the tokens that pods and other clients have. */
export class TokensRejected extends ExpectedError {
	/** With these in place of the flags of the same names, the old tokens stay valid. */
	readonly working: readonly Argument[];

	constructor(working: readonly Argument[]) {
		const flags = working.map(({ name, value }) => `--${name}=${value}`);
		super([describeRejection(), t('Keep the old values, with these flags:'), ...flags].join('\n'));
		this.working = working;
	}
}

export function describeRejection(): string {
	return t('The API server would reject the service account tokens that are in use. No changes were made.');
}

/** Throws `TokensRejected` if a working API server would stop accepting them. Returns the warnings otherwise. */
export function reviewTokenSettings(settings: EditedSettings, host: EditedHost, run: Run): string[] {
	const lost = listLostFlags(settings).filter(flag => !isReturn(flag, settings, host, run));
	if (lost.length === 0) {
		return listLostFlags(settings).length === 0 ? warnOfNewIssuer(settings) : [];
	}
	if (!isWorking(host.machine, api)) {
		// The old value can be the reason why the API server is down.
		return warnOfLostTokens(settings);
	}
	// Without a flag of their own, the audiences follow the issuers.
	const needed = lost.filter(flag => flag !== 'api-audiences' || hasOwnAudiences(settings));
	throw new TokensRejected(needed.flatMap(flag => keepOldValues(flag, settings)));
}

export function warnOfLostTokens(settings: EditedSettings): string[] {
	return listLostFlags(settings)
		.filter(flag => flag !== 'api-audiences' || hasOwnAudiences(settings))
		.map(flag =>
			t(
				'A value of --{0} is removed. Service account tokens that depend on it are rejected. Restart the pods that have one.',
				flag,
			),
		);
}

/** Whether the edits only add keys that verify tokens. */
export function keepsAllKeys(settings: EditedSettings): boolean {
	const key = '--service-account-key-file';
	const isChanged = settings.before.get(key) !== settings.after.get(key);
	return isChanged && settings.before.has(key) && listLostValues('service-account-key-file', settings).length === 0;
}

function hasOwnAudiences({ before, after }: EditedSettings): boolean {
	return Boolean(before.get('--api-audiences') || after.get('--api-audiences'));
}

function listValues(flag: TokenFlag, values: SettingValues): string[] {
	const own = splitList(values.get(`--${flag}`));
	return own.length === 0 && flag === 'api-audiences' ? listValues('service-account-issuer', values) : own;
}

function listLostValues(flag: TokenFlag, { before, after }: EditedSettings): string[] {
	return listValues(flag, before).filter(value => !listValues(flag, after).includes(value));
}

function listLostFlags(settings: EditedSettings): TokenFlag[] {
	return settings.component === api ? tokenFlags.filter(flag => listLostValues(flag, settings).length > 0) : [];
}

function keepOldValues(name: TokenFlag, settings: EditedSettings): Argument[] {
	const values = [...listValues(name, settings.after), ...listLostValues(name, settings)];
	return name === 'api-audiences' ? [{ name, value: values.join(',') }] : values.map(value => ({ name, value }));
}

/** The first issuer goes into new tokens. */
function warnOfNewIssuer({ component, before, after }: EditedSettings): string[] {
	const old = listValues('service-account-issuer', before);
	const [first] = listValues('service-account-issuer', after);
	if (component !== api || first === undefined || old.length === 0 || old.includes(first)) {
		return [];
	}
	return [
		t(
			'New tokens get another issuer. An API server without this change rejects them, also after an undo. To avoid that, first add the new issuer as the last value, and move it up in a second change.',
		),
	];
}

/** Whether the edit corrects a mistake: it goes back to the values from which the cluster has its tokens. */
function isReturn(flag: TokenFlag, settings: EditedSettings, host: EditedHost, run: Run): boolean {
	if (flag === 'api-audiences' && !hasOwnAudiences(settings)) {
		return isReturn('service-account-issuer', settings, host, run);
	}
	const old = listValues(flag, settings.before);
	const wanted = listValues(flag, settings.after);
	const isWanted = (values: readonly string[]): boolean => values.join() === wanted.join();
	const others = listOtherMachines(host.machine, run).flatMap(({ state }) => {
		const server = componentIn(state, api);
		return server?.process ? [listValues(flag, readValues(server, state))] : [];
	});
	const { flags, process } = findComponent(host.before, api) ?? {};
	// A process shows only the last value of a repeated flag.
	const running = splitList(process?.flags[flag]);
	const isUnread = process !== undefined && process.flags[flag] !== flags?.[flag];
	const isTypo = listLostValues(flag, settings).every(value => findMisspelled(value, wanted));
	return (
		(others.length > 0 && others.every(isWanted)) ||
		(isUnread && running.every(value => wanted.includes(value))) ||
		(isTypo && !isWorking(host.machine, api)) ||
		(old.length === 1 && isWanted(listConfigured(flag, run)))
	);
}

/** What kubeadm writes with the configuration of the cluster, or with its defaults if that was not read. */
function listConfigured(flag: TokenFlag, run: Run): string[] {
	const fields = run.collected.facts.kubeadmConfig?.config?.fields ?? {};
	const own = fields[`apiServer.extraArgs.${flag}`];
	if (own !== undefined) {
		return splitList(own);
	}
	if (flag === 'api-audiences') {
		return listConfigured('service-account-issuer', run);
	}
	return flag === 'service-account-issuer'
		? [`https://kubernetes.default.svc.${fields['networking.dnsDomain'] ?? 'cluster.local'}`]
		: [`${fields['certificatesDir'] ?? '/etc/kubernetes/pki'}/sa.pub`];
}
