import { removed } from '../../base/secrets.ts';
import type { Facts } from '../../model/facts.ts';
import type { HostComponent, HostFile, HostState, LocalHealth } from '../../model/host.ts';
import { isEtcdField, isHealthPage, isKubeletField } from './listed-fields.ts';
import { flagValue, isFlagName, isKnownFlag, knownPrograms, masked } from './listed.ts';
import { maskInvalid } from './mask-invalid.ts';
import { maskToml } from './mask-toml.ts';
import { maskEnvironment, maskUnit } from './mask-unit.ts';
import { distributionRule, listedFields, maskYaml, podRule, type ValueRule } from './mask-yaml.ts';

export function maskHosts(facts: Partial<Facts>): Partial<Facts> {
	const hosts = facts.hosts?.map(host => ('state' in host ? { ...host, state: maskState(host.state) } : host));
	return hosts ? { ...facts, hosts } : facts;
}

/** A secret has no reliable name or format, so files and command lines keep only the values of listed fields. */
export function maskState(state: HostState): HostState {
	return {
		...state,
		components: state.components.map(maskComponent),
		files: state.files.map(file => ({ ...file, text: maskFile(file) })),
	};
}

/** The text with the same lines. */
export function maskFile(file: Pick<HostFile, 'path' | 'use' | 'text'>): string {
	return maskEvenInvalid(file.text, file.use === 'runtime-config' ? 'toml' : 'yaml', () => maskValid(file));
}

/** `maskFile` for YAML or JSON with a rule of its own. */
export function maskYamlFile(text: string, rule: ValueRule): string {
	return maskEvenInvalid(text, 'yaml', () => maskYaml(text, rule));
}

function maskEvenInvalid(text: string, format: 'toml' | 'yaml', mask: () => string | undefined): string {
	try {
		return mask() ?? maskInvalid(text, format);
	} catch {
		// The file exceeds a limit of its parser.
		return maskInvalid(text, format);
	}
}

function maskValid({ path, use, text }: Pick<HostFile, 'path' | 'use' | 'text'>): string | undefined {
	switch (use) {
		case 'manifest':
			return maskYaml(text, podRule());
		case 'kubelet-config':
			return maskYaml(text, listedFields(isKubeletField));
		case 'distribution-config':
			return maskYaml(text, distributionRule);
		case 'runtime-config':
			return maskToml(text);
		case 'kubelet-flags':
			return maskEnvironment(text, 'kubelet');
		case 'etcd-config':
			return /^[ \t]*(?:export[ \t]+)?(?:ETCD_\w+|DAEMON_ARGS)[ \t]*=/m.test(text)
				? maskEnvironment(text, 'etcd')
				: maskYaml(text, listedFields(isEtcdField));
		case 'unit':
			return maskUnit(text, knownPrograms.find(program => path.includes(`/${program}`)) ?? '');
	}
}

function maskComponent(one: HostComponent): HostComponent {
	const { component, paths, process, health } = one;
	const maskFlags = (flags: HostComponent['flags']): HostComponent['flags'] => {
		// Of another program, `-pSECRET` was read as a flag with the value `true`.
		const isFlag = (flag: string, value: string): boolean =>
			isKnownFlag(component, flag) || (isFlagName(flag) && (flag.includes('-') || /^\//.test(value)));
		const entries = Object.entries(flags).filter(([flag, value]) => isFlag(flag, value));
		return Object.fromEntries(
			entries.map(([flag, value]) => {
				const isKept = /^\(removed \d+\)$/.test(value) || paths.some(({ namedBy }) => namedBy === flag);
				return [flag, isKept ? value : flagValue(component, flag, value).replaceAll(masked, removed)];
			}),
		);
	};
	return {
		...one,
		flags: maskFlags(one.flags),
		...(process && { process: { ...process, flags: maskFlags(process.flags) } }),
		...(health && { health: maskHealth(health) }),
	};
}

function maskHealth(health: LocalHealth): LocalHealth {
	const page = health.url.replace(/^\w+:\/\/[^/]*/, '');
	const hide = (text: string): string => text.replaceAll(page, `/${removed}`);
	return page === '' || isHealthPage(page) ? health : { ...health, url: hide(health.url), detail: hide(health.detail) };
}
