import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { asGoDuration } from '../../../base/formats/go-duration.ts';
import { t } from '../../../base/localize.ts';
import { etcdFlag } from '../../schema/etcd/etcd-flags.ts';
import { type Component, etcdProcessesOf, flagKinds, settingOf } from '../../schema/components.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';
import type { Setting } from '../../schema/settings.ts';
import { completedUrls, valueProblem } from '../../schema/etcd/etcd-values.ts';

/** etcd does not start if it cannot parse a value. */
export default configCheck({
	id: 'config/etcd-value-invalid',
	title: 'etcd flag value is invalid',
	remedy: 'Use integers for bytes and milliseconds, durations such as 5s, and true or false.',
	severity: 'error',
	kinds: [...flagKinds, 'etcd-environment'],
	readsBranches: true,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			for (const setting of process.settings) {
				const type = etcdFlag(setting.flag)?.type;
				if (type === undefined || setting.text === undefined) {
					continue;
				}
				const problem = valueProblem(setting.flag, type, setting.text, process.version);
				if (problem !== undefined) {
					yield problemAt(setting.site, problem, {
						fix: fixOf(process, setting, type),
						...(type === 'url-list' && { remedy: t('Use URLs with scheme, host and port, separated by commas.') }),
					});
				}
			}
		}
	},
});

const factors: Readonly<Record<string, number>> = { k: 1024, m: 1024 ** 2, g: 1024 ** 3, t: 1024 ** 4 };

/** The intended value, if it is clear. */
function fixOf(process: Component, setting: Setting, type: string) {
	const { text = '', flag } = setting;
	const [, amount, unit] = /^(\d+)\s*([kmgt])i?b?$/i.exec(text) ?? [];
	const isBytes = flag.endsWith('-bytes') && amount !== undefined;
	const meant = isBytes
		? String(Number(amount) * (factors[unit?.toLowerCase() ?? ''] ?? 1))
		: type === 'bool'
			? { yes: 'true', on: 'true', no: 'false', off: 'false' }[text.toLowerCase()]
			: type === 'duration'
				? asGoDuration(text)
				: type === 'url-list'
					? completedUrls(flag, text, schemeOf(process, flag, text))
					: /^\d+ms$/.test(text)
						? text.slice(0, -2)
						: undefined;
	const fix = meant === undefined ? undefined : flagFix(t('Use "{0}"', meant), process, setting, setting.flag, meant);
	// `8GiB` is one number; `8GB` can also be 8 × 10⁹.
	return automaticIfOnly(isBytes && /[KMGT]iB?$/.test(text), fix);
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
