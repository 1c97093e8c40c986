import { t } from '../../base/localize.ts';
import { findingsOf } from '../../engine/report.ts';
import type { Finding } from '../../model/finding.ts';
import { readFileName } from '../analysis/patch-names.ts';
import type { ParsedFile } from '../parse/manifest-set.ts';
import { lintParsed, type LintOptions } from './lint.ts';

/** With an error of these checks, `kubeadm init` ends before it writes a manifest. */
const refused: readonly string[] = [
	'config/advertise-address-invalid',
	'config/api-version-unsupported',
	'config/arguments-shape',
	'config/control-plane-endpoint-invalid',
	'config/dns-domain-invalid',
	'config/etcd-local-and-external',
	'config/feature-gate-unknown',
	'config/kind-missing',
	'config/kind-twice',
	'config/kubernetes-version-invalid',
	'config/wrong-type',
];

/** The sentence that a preview begins with if the file or its patches have errors. */
export function describePreviewErrors(files: readonly ParsedFile[], options: LintOptions): string | undefined {
	const errors = findingsOf(lintParsed(files, options).report).filter(({ severity }) => severity === 'error');
	const describe = ({ location, message }: Finding): string =>
		`${readFileName(location?.file ?? '')}:${location?.line ?? 1}: ${message}`;
	const refusal = errors.find(({ check }) => refused.includes(check));
	if (refusal) {
		return t('kubeadm refuses this file, and writes no manifest. {0}', describe(refusal));
	}
	return errors[0] && t('Correct the errors before you run kubeadm. {0}', describe(errors[0]));
}
