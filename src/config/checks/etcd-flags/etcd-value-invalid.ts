import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import type { Fix } from '../../../model/fix.ts';
import { t } from '../../../base/localize.ts';
import { typeOfConfigKey } from '../../schema/etcd/etcd-config-keys.ts';
import {
	convertToDuration,
	convertToUnit,
	describeUnit,
	unitOf,
	type Conversion,
} from '../../schema/etcd/etcd-units.ts';
import { etcdFlag } from '../../schema/etcd/etcd-flags.ts';
import { type Component, etcdKinds, etcdProcessesOf, settingOf } from '../../schema/components.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';
import type { Setting } from '../../schema/settings.ts';
import { completedUrls, findMeantWord, valueProblem } from '../../schema/etcd/etcd-values.ts';

/** etcd does not start if it cannot parse a value. */
export default configCheck({
	id: 'config/etcd-value-invalid',
	title: 'etcd flag value is invalid',
	remedy: 'Correct the value. etcd does not start with it.',
	severity: 'error',
	kinds: etcdKinds,
	readsBranches: true,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			for (const setting of process.settings) {
				const type = etcdFlag(setting.flag)?.type;
				if (
					type === undefined ||
					setting.text === undefined ||
					(process.origin === 'etcd-config' && !isStringKey(setting))
				) {
					continue;
				}
				const problem = valueProblem(setting.flag, type, setting.text, process.version);
				if (problem !== undefined) {
					const fix = fixOf(process, setting, type);
					yield problemAt(setting.site, problem, { fix, remedy: remedyOf(process, setting, type, fix) });
				}
			}
		}
	},
});

/** The other keys of a configuration file have types of YAML, which `config/etcd-key-type` checks. */
function isStringKey({ flag, site: { node } }: Setting): boolean {
	return typeOfConfigKey(flag) === 'string' && node.kind === 'scalar' && node.type === 'string';
}

function remedyOf(process: Component, setting: Setting, type: string, fix: Fix | undefined): string | undefined {
	const { flag, written } = setting;
	// A word in a script has no quick fix.
	const title = fix?.title ?? convert(process, setting, type)?.title;
	const retention = t(
		'Use a duration such as 24h, with the unit h, m or s. In the mode "revision", use a number of revisions.',
	);
	const ofNumber = type.includes('int') ? describeUnit(written, unitOf(flag)) : undefined;
	const unit = flag === 'auto-compaction-retention' ? retention : ofNumber;
	if (title !== undefined || unit !== undefined) {
		return [unit, title && t('{0}.', title)].filter(Boolean).join(' ');
	}
	if (type === 'url-list') {
		return t('Use URLs with scheme, host and port, separated by commas.');
	}
	if (type === 'string' || type.startsWith('enum:')) {
		return t('Use one of these values.');
	}
	return type === 'duration' ? t('Use the units h, m and s, for example 1h30m.') : undefined;
}

/** The intended value, if it is clear. */
function fixOf(process: Component, setting: Setting, type: string): Fix | undefined {
	const { text = '', flag } = setting;
	const converted = convert(process, setting, type);
	if (converted) {
		return automaticIfOnly(converted.isExact, flagFix(converted.title, process, setting, flag, converted.value));
	}
	const meant =
		type === 'bool'
			? { yes: 'true', on: 'true', no: 'false', off: 'false' }[text.toLowerCase()]
			: type === 'url-list'
				? completedUrls(flag, text, schemeOf(process, flag, text))
				: findMeantWord(flag, text);
	return meant === undefined ? undefined : flagFix(t('Use "{0}"', meant), process, setting, flag, meant);
}

function convert(process: Component, { text = '', flag }: Setting, type: string): Conversion | undefined {
	if (flag === 'auto-compaction-retention') {
		// In the mode `revision`, etcd accepts a duration, and then never compacts.
		const mode = settingOf(process, 'auto-compaction-mode');
		return !mode || mode.text === 'periodic' ? convertToDuration(text) : undefined;
	}
	return type === 'duration' ? convertToDuration(text) : convertToUnit(text, unitOf(flag));
}

/** Scheme of the other URLs, otherwise HTTPS if there are certificates; undefined if another file can set them. */
function schemeOf(process: Component, flag: string, text: string): 'http' | 'https' | undefined {
	const [said] = /\bhttps?(?=:\/\/)/.exec(text) ?? [];
	const prefix = flag.includes('peer') ? 'peer-' : '';
	const hasFiles = ['cert-file', 'auto-tls'].some(name => settingOf(process, prefix + name));
	return said !== undefined
		? said === 'http'
			? 'http'
			: 'https'
		: flag === 'listen-metrics-urls'
			? undefined
			: hasFiles || process.origin === 'kubeadm'
				? 'https'
				: process.isPartial
					? undefined
					: 'http';
}
