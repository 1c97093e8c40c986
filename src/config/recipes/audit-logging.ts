import { t } from '../../base/localize.ts';
import type { Recipe } from './recipe.ts';

/** A policy, and a log that is rotated. Together, the log files take at most 1.1 GB on each control plane node. */
export function auditLoggingRecipe(): Recipe {
	return {
		title: t('Add Audit Logging'),
		parts: [
			{
				flag: 'audit-policy-file',
				value: '/etc/kubernetes/audit/audit-policy.yaml',
				mount: 'read-only',
				text: writePolicy(),
			},
			{
				flag: 'audit-log-path',
				value: '/var/log/kubernetes/audit/audit.log',
				mount: 'writable',
				others: { 'audit-log-maxage': '30', 'audit-log-maxbackup': '10', 'audit-log-maxsize': '100' },
			},
		],
	};
}

/** Pods and custom resources can contain passwords as well, so only RBAC objects are logged with their content. */
function writePolicy(): string {
	return `# ${t('The first rule that matches a request decides what is logged.')}
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  # ${t('Keep this rule first, so that the log never contains secrets or tokens.')}
  - level: Metadata
    resources:
      - group: ""
        resources: [secrets, configmaps, serviceaccounts/token]
      - group: authentication.k8s.io
        resources: [tokenreviews]
  # ${t('Health checks and heartbeats would fill the log.')}
  - level: None
    nonResourceURLs: ["/healthz*", "/livez*", "/readyz*", /version]
  - level: None
    verbs: [get, update]
    resources:
      - group: coordination.k8s.io
        resources: [leases]
  # ${t('Changes of permissions are logged with their content.')}
  - level: RequestResponse
    verbs: [create, update, patch, delete, deletecollection]
    resources:
      - group: rbac.authorization.k8s.io
  # ${t('All other requests: who did what, and when.')}
  - level: Metadata
`;
}
