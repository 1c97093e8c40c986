import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, setFix } from '../../analysis/config-tree.ts';
import { compareVersions } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf } from '../../schema/components.ts';

/** First patch release with /livez and /readyz, by minor version of etcd 3. */
const since: Readonly<Record<number, number>> = { 4: 29, 5: 11 };

/** A probe of an endpoint that does not exist always fails, so the kubelet restarts etcd in a loop. */
export default configCheck({
	id: 'config/static-pod-probe-too-new',
	title: 'Probe path does not exist in this etcd version',
	remedy: 'Use /health, or an etcd version with /livez and /readyz: 3.4.29, 3.5.11 or later.',
	severity: 'error',
	kinds: ['static-pod', 'workload'],
	*each(root, around) {
		for (const { container, version } of etcdProcessesOf(root, around)) {
			const patch = version?.major === 3 ? since[version.minor] : undefined;
			const isOld = version && patch !== undefined && compareVersions(version, { ...version, patch }) < 0;
			for (const name of container && isOld ? ['livenessProbe', 'startupProbe', 'readinessProbe'] : []) {
				const path = container && scalarOf(fieldAt(container, name, 'httpGet', 'path'));
				if (path && /^\/(?:livez|readyz)/.test(path.text)) {
					const text = `${version?.major}.${version?.minor}.${version?.patch}`;
					yield problemAt(path, t('etcd {0} has no {1} endpoint.', text, path.text), {
						fix: setFix(t('Use "{0}"', '/health'), path, '/health'),
					});
				}
			}
		}
	},
});
