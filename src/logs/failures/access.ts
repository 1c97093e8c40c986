import { aimedAt, type FailureRow } from './failure.ts';
import { runtimeSilent } from './network.ts';

export const accessFailures = [
	{
		id: 'permission',
		pattern: /permission denied|operation not permitted/,
		meanings: [
			{ when: aimedAt('runtime'), because: '{0} cannot use {4}: {2}', remedy: 'Run the command as root.' },
			{
				because: '{0} cannot read {3}: {2}',
				remedy:
					'Compare the user of the program, such as runAsUser of a pod, with the owner of the file and its folders. Also check the SELinux label. Keep private keys unreadable for others.',
			},
		],
	},
	{
		id: 'not-found',
		pattern: /no such file or directory|is a directory|not a directory/,
		meanings: [
			{
				because: '{0} cannot read {3}: {2}',
				remedy: 'Check that the file exists, and that it is mounted if the component runs in a pod.',
			},
			runtimeSilent,
		],
	},
	{
		id: 'unauthorized',
		pattern: /\bUnauthorized\b|asked for the client to provide credentials/,
		meanings: [
			{
				when: ({ target, address }) => target !== undefined || address !== undefined,
				layer: 'setup',
				because: '{1} does not accept the credentials of {0}',
				remedy:
					'The client certificate or token has expired, or is from another cluster. With kubeadm, run `kubeadm certs check-expiration`. After a renewal, restart the component, or copy the new admin.conf to ~/.kube/config.',
			},
		],
	},
	{
		id: 'not-admitted',
		// Admission uses the status of RBAC.
		pattern: /(?<=is forbidden: )(?![Uu]ser ).{1,2000}/,
		meanings: [
			{
				when: aimedAt('api-server'),
				layer: 'admission',
				because: '{1} does not admit the request: {2}',
				remedy: 'Change the object as the message says, or ask the owner of the policy.',
			},
		],
	},
	{
		id: 'forbidden',
		pattern: /\b[Ff]orbidden\b/,
		meanings: [
			{
				when: aimedAt('api-server'),
				layer: 'admission',
				because: '{1} denies a request of {0}',
				remedy:
					'Check the user in the line, and grant it the permission with RBAC. The user system:anonymous means that no credentials were sent. If the line names no user, check HTTPS_PROXY and NO_PROXY.',
			},
		],
	},
] as const satisfies readonly FailureRow[];
