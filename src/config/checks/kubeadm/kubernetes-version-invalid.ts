import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

const release =
	/^v?(?:0|[1-9]\d*)\.(?:0|[1-9]\d*)\.(?:0|[1-9]\d*)(?:-[-\dA-Za-z]+(?:\.[-\dA-Za-z]+)*)?(?:\+[-\dA-Za-z]+(?:\.[-\dA-Za-z]+)*)?$/;
/** Labels that kubeadm resolves online. */
const label = /^(?:(?:release|ci)\/)?(?:latest|stable)+(?:-[1-9](?:\.[1-9]\d?)?)?$/;
const build = /^(?:release|ci)\/[-\w.+]+$/;

/** kubeadm installs this version. It must be a full version or a known label. */
export default configCheck({
	id: 'config/kubernetes-version-invalid',
	title: 'kubernetesVersion is invalid',
	remedy: 'Use a version with all three numbers, such as v1.36.2, or a label such as stable-1.36.',
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration', 'kubeadm/UpgradeConfiguration'],
	*each(root) {
		for (const site of textsAt(
			root,
			...['', 'apply.', 'diff.', 'plan.'].map(section => `${section}kubernetesVersion`),
		)) {
			const { text } = site;
			const ofPackage = /^v?(\d+\.\d+\.\d+)-(?:00?|\d+\.\d[\d.]*)$/.exec(text)?.[1];
			if (ofPackage !== undefined) {
				yield problemAt(site, t('"{0}" is the version of a package. kubeadm uses it as the tag of its images.', text), {
					severity: 'warning',
					remedy: t('Use "{0}".', `v${ofPackage}`),
					fix: setFix(t('Use "{0}"', `v${ofPackage}`), site, `v${ofPackage}`),
				});
			}
			if (!release.test(text) && !label.test(text) && !build.test(text)) {
				const minor = /^v?(\d+\.\d+)$/.exec(text.trim())?.[1];
				const whole = minor === undefined ? undefined : `v${minor}.0`;
				const fix = whole === undefined ? undefined : setFix(t('Use "{0}"', whole), site, whole);
				// An argument of `kubeadm upgrade` takes precedence over its file.
				const severity = site.path.length > 1 ? 'warning' : 'error';
				yield problemAt(site, t('"{0}" is not a valid version or label.', text), { fix, severity });
			}
		}
	},
});
