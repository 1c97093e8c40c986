import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, scalarOf, setFix, type Site } from '../../analysis/config-tree.ts';
import type { Fix } from '../../../model/fix.ts';
import { t } from '../../../base/localize.ts';
import { componentsOf, settingOf, type Component } from '../../schema/components.ts';
import { typeOfFlag } from '../../schema/flags/kubernetes-flags.ts';

/** etcd and the Kubernetes components accept only flags: they do not start with other words on the command line. */
export default configCheck({
	id: 'config/argument-unexpected',
	title: 'Command line has a word that is not a flag',
	remedy: 'Use --flag=value, with an equals sign.',
	severity: 'error',
	kinds: ['static-pod', 'workload', 'etcd-unit', 'component-unit'],
	fixIsRemedy: true,
	*each(root, around) {
		for (const component of componentsOf(root, around)) {
			for (const site of component.others) {
				const { message, fix } = problemOf(component, site, scalarOf(site)?.text ?? '');
				yield problemAt(site, message, { fix });
			}
		}
	},
});

function problemOf(
	component: Component,
	site: Site,
	text: string,
): { readonly message: string; readonly fix?: Fix | undefined } {
	const [, flag, value] = /^(--?[a-z][a-z0-9-]*)[ \t]+(\S.*)$/.exec(text) ?? [];
	if (flag !== undefined && value !== undefined) {
		const whole = `${flag}=${value.trim()}`;
		const message = t('{0} reads "{1}" as a single flag name.', component.name, text);
		const fix = site.isInScript ? undefined : setFix(t('Use "{0}"', whole), site, whole);
		// More words can be further flags, quotes are for a shell, and another setting of the flag would compete.
		const isClear = /^[^-\s"'=][^\s"']*$/.test(value) && !settingOf(component, flag.replace(/^-+/, ''));
		return { message, fix: automaticIfOnly(isClear, fix) };
	}
	const before = component.settings.find(
		({ site: own }) => Number(own.path.at(-1)) === Number(site.path.at(-1)) - 1 && own.path.at(-2) === site.path.at(-2),
	);
	return before && typeOfFlag(component.name, before.flag) === 'bool'
		? {
				message: t('A boolean flag requires an equals sign: "{0}".', `${before.written}=${text}`),
				...(!site.isInScript && { fix: joinFix(before.site, site, `${before.written}=${text}`) }),
			}
		: { message: t('{0} does not start: "{1}" is not a flag.', component.name, text) };
}

function joinFix(flag: Site, value: Site, word: string): Fix {
	const document = flag.document.id;
	return {
		title: t('Use "{0}"', word),
		edits: [
			{ document, kind: 'set', path: flag.path, value: word },
			{ document, kind: 'delete', path: value.path },
		],
	};
}
