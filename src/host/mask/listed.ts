import { isSecretName, withoutKnownSecrets } from '../../base/secrets.ts';
import { k3sSettings } from '../../config/schema/k3s-settings.ts';
import { kubernetesComponents, typeOfFlag } from '../../config/schema/flags/kubernetes-flags.ts';

/** Valid as a word in YAML, TOML, units and scripts. Lint takes it for a placeholder, and does not judge it. */
export const masked = '__removed__';

const runtimeFlags: readonly string[] =
	'config root state address log-level container-runtime-endpoint pod-infra-container-image network-plugin'.split(' ');

const runtimes = ['containerd', 'crio', 'cri-dockerd'];
const distributions = ['k3s', 'rke2'];

/** The programs whose flags are known. */
export const knownPrograms: readonly string[] = ['etcd', ...kubernetesComponents, ...runtimes, ...distributions];

/** Known flags that take a login, a header, or any variable. */
const freeForm = /^(?:manifest-url(?:-header)?|datastore-endpoint|vpn-auth|etcd-s3-proxy|.*-extra-env)$/;

export function isKnownFlag(program: string, flag: string): boolean {
	if (distributions.includes(program)) {
		return flag === 'config' || k3sSettings.includes(flag);
	}
	return runtimes.includes(program) ? runtimeFlags.includes(flag) : typeOfFlag(program, flag) !== undefined;
}

/** Checks judge the type of these, and they are too short for a secret. */
export function isTrivial(value: string): boolean {
	return /^(?:true|false|yes|no|on|off|null|~|-?\d{0,5})$/i.test(value);
}

/** A listed value can still be a URL with a login or a query. */
export function listedValue(value: string): string {
	return withoutKnownSecrets(value) === value ? value : masked;
}

/** The value of a flag if it is listed for the program. The path of a file is listed for all programs. */
export function flagValue(program: string, written: string, value: string): string {
	const flag = written.replaceAll('_', '-');
	if (/(?:file|config|dir)$/.test(flag) && /^\/[\w./-]*$/.test(value)) {
		return value;
	}
	if (isSecretName(flag) || freeForm.test(flag)) {
		return /^(?:true|false|)$/.test(value) ? value : masked;
	}
	if (!isKnownFlag(program, flag)) {
		return isTrivial(value) ? value : masked;
	}
	const target = distributions.includes(program) ? /^(.+)-arg$/.exec(flag)?.[1] : undefined;
	if (target === undefined) {
		return listedValue(value);
	}
	// K3s adds the dashes.
	return value.replace(/\S+/g, word =>
		/^\w[\w.-]*=[^=]/.test(word) ? maskArgument(target, `--${word}`).replace(/^--/, '') : maskArgument(target, word),
	);
}

/** `-pSECRET` also looks like a flag, so an unknown one needs two dashes. */
export function flagIn(program: string, word: string): { start: string; flag: string; value?: string } | undefined {
	const [, start = '', dashes, flag, value] = /^(([-–—]*)([a-z][\w.-]*)[+-]?)(?:=([^]*))?$/i.exec(word) ?? [];
	return flag !== undefined &&
		(isKnownFlag(program, flag.replaceAll('_', '-')) || (dashes === '--' && isFlagName(flag)))
		? { start, flag, ...(value !== undefined && { value }) }
		: undefined;
}

export function isFlagName(name: string): boolean {
	return /^[a-z][a-z\d]{0,19}(?:[-_.][a-z\d]{1,20})*$/.test(name);
}

/** One argument, such as `--flag=value`. */
export function maskArgument(program: string, word: string): string {
	const found = flagIn(program, word);
	if (!found) {
		return isTrivial(word) ? word : masked;
	}
	return found.value === undefined ? word : `${found.start}=${flagValue(program, found.flag, found.value)}`;
}
