import type { Problem } from '../../../model/finding.ts';
import { automaticIfSame } from '../../analysis/automatic-fix.ts';
import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { isInsideObject, problemAt, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { effectiveComponents } from '../../kubeadm/effective-components.ts';
import { componentKinds, componentsOf, etcdKinds } from '../../schema/components.ts';
import { findBothNames } from '../../schema/etcd/etcd-renames.ts';
import { problemAtSettings } from '../../schema/setting-problem.ts';
import { typeOfFlag } from '../../schema/flags/kubernetes-flags.ts';
import { removeRedundant, removeSetting } from '../../schema/fixes/setting-fix.ts';
import type { Component, Setting } from '../../schema/settings.ts';

/** Flags that can be repeated; their values are combined. */
const adding = new Set([
	'list',
	'repeated',
	'map',
	'options',
	'limits',
	'multimap',
	'boolMap',
	'featuregates',
	'namedCertKey',
	'taints',
	'reservedMemory',
]);

/** If a flag is repeated, the last value is used. etcd does not start with both the old and the new name of a flag. */
export default configCheck({
	id: 'config/flag-twice',
	title: 'Flag is set twice',
	remedy: 'Keep only one of them.',
	severity: 'warning',
	kinds: [...new Set([...componentKinds, ...etcdKinds])],
	*each(root, around) {
		// Cluster API rejects duplicate arguments, even of flags that can be repeated.
		const isRejected = isInsideObject(root);
		for (const component of componentsOf(root, around)) {
			const { name, settings } = component;
			const seen = new Map<string, Setting>();
			for (const setting of settings) {
				const { flag, nameSite, namePart, whole, isVariable } = setting;
				const earlier = seen.get(flag);
				const isAgain = earlier && (isRejected || !adding.has(typeOfFlag(name, flag) ?? ''));
				// Another rule reports duplicate keys of a map.
				if (isAgain && !isVariable && whole.occurrence === undefined) {
					const message = isRejected
						? t('"{0}" is already defined above.', flag)
						: t('"{0}" is already set above. {1} uses the last value.', flag, name);
					const isSame = isReplaced(earlier, setting, component);
					const remove = isSame || earlier.text === setting.text ? removeRedundant : removeSetting;
					yield problemAt(nameSite, message, {
						part: namePart,
						fix: automaticIfSame(isSame, remove(t('Remove the earlier "{0}"', flag), earlier)),
						...(adding.has(typeOfFlag(name, flag) ?? '') && { remedy: t('Put the values of both into one argument.') }),
						...(isRejected && { severity: 'error' }),
					});
				}
				if (!isVariable) {
					seen.set(flag, setting);
				}
			}
		}
		yield* judgeIssuers(root, around);
		yield* judgeBothNames(root, around);
	},
});

function* judgeBothNames(root: Site, around: Surroundings): Generator<Problem> {
	for (const { old, heir, name } of findBothNames(root, around)) {
		const message = t('"{0}" is the old name of "{1}". etcd does not start if both are set.', old.flag, name);
		const problem = problemAtSettings([old, heir], message);
		const fix = (old.text === heir.text ? removeRedundant : removeSetting)(t('Remove the old name'), old);
		if (problem) {
			yield { ...problem, severity: 'error', ...(fix && { fix }) };
		}
	}
}

/** Whether the earlier setting certainly has no effect. Tools that build a command line, such as kubeadm, can reorder it. */
function isReplaced(earlier: Setting, later: Setting, { name, origin }: Component): boolean {
	const isSingle = /^(?:string|bool|duration|float|u?int\d*|url-list|ip)$/.test(typeOfFlag(name, later.flag) ?? '');
	const isSameList = String(earlier.whole.path.slice(0, -1)) === String(later.whole.path.slice(0, -1));
	const keepsOrder = origin === 'static-pod' || origin === 'systemd-unit';
	return isSingle && isSameList && (keepsOrder || earlier.text === later.text);
}

/** The API server signs new tokens with its first issuer, and most releases of kubeadm sort repeated flags. */
function* judgeIssuers(root: Site, around: Surroundings): Generator<Problem> {
	const flag = 'service-account-issuer';
	const [first, second] = componentsOf(root, around, 'kube-apiserver').flatMap(({ settings }) =>
		settings.filter(each => each.flag === flag),
	);
	const written =
		second &&
		effectiveComponents(root, around, 'kube-apiserver')[0]?.pod?.flags.find(({ name }) => name === flag)?.value;
	if (first?.text !== undefined && written && !written.isUnknown && written.text !== first.text) {
		yield problemAt(
			first.site,
			t('This release of kubeadm sorts the values, so new tokens get the issuer {0}.', written.text),
			{
				remedy: t('Use the latest patch release of kubeadm 1.32 or later, which keeps the order.'),
			},
		);
	}
}
