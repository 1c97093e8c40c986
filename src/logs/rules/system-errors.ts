import { about } from './counting.ts';
import { remedies } from './remedies.ts';
import type { Explanation, LogRule } from './rule.ts';

const expiredInEtcd: Explanation = {
	id: 'etcd-certificate-expired',
	components: ['etcd'],
	needsComponent: true,
	layer: 'setup',
	because: 'a certificate between {0} and its peers has expired',
	remedy: remedies.certificateExpired,
};

/** Errors of TLS and the operating system, with which a message of any program can end. A rule for the whole message says more. */
export const systemErrorRules: readonly LogRule[] = [
	...about('tls-refused', [
		{
			pattern:
				/x509: (?:certificate is (?:valid for .*, not |not valid for any names)|cannot validate certificate for .* because it doesn't contain)/,
			name: 'x509: certificate is valid for …, not …',
			inError: true,
			fields: ['remote-peer-id', 'error'],
			findingRemedy: remedies.certificateNames,
		},
		{
			pattern: /x509: certificate has expired|client certificate.* is expired/i,
			name: 'x509: certificate has expired or is not yet valid',
			severity: 'error',
			inError: true,
			fields: ['error'],
			findingRemedy: remedies.certificateExpired,
			variants: [{ pattern: /expired or is not yet valid.{0,60} is after/, ...expiredInEtcd }],
		},
		{
			pattern: /x509: certificate signed by unknown authority/,
			name: 'x509: certificate signed by unknown authority',
			inError: true,
			fields: ['error'],
			findingRemedy: remedies.certificateAuthority,
		},
	]),
	{ pattern: /expired certificate/, ...expiredInEtcd },
	{
		pattern: /no space left on device(?<!inotify_add_watch \S{1,400} no space left on device)/,
		topic: 'disk-full',
		name: 'no space left on device',
		inError: true,
		variants: [
			{
				id: 'etcd-disk-full',
				components: ['etcd'],
				needsComponent: true,
				layer: 'host',
				target: 'file',
				because: 'the disk of {0} is full',
				remedy: 'Free space on the file system of the data directory. Do not delete files in the data directory.',
			},
		],
	},
	{
		pattern: /bind: address already in use|cannot assign requested address/,
		topic: 'start-refused',
		name: 'bind: address already in use',
		inError: true,
	},
];
