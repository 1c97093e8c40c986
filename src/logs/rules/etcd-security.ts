import { t } from '../../base/localize.ts';
import { withKubeadm, composed } from '../../procedures/remedy.ts';
import { renewExpired, etcdCredentials } from '../../procedures/certificate-remedies.ts';
import { about, often } from './counting.ts';
import { withOpenssl } from './file-remedy.ts';
import { inK3s } from './k3s.ts';
import { remedies } from './remedies.ts';
import { rulesOf, type LogRule } from './rule.ts';

/** TLS and authentication. */
export const etcdSecurityRules: readonly LogRule[] = rulesOf(
	['etcd'],
	[
		{
			pattern: 'rejected connection',
			topic: 'tls-refused',
			often,
			fields: ['remote-addr', 'error'],
			defersToError: true,
			variants: [
				...about('tls-refused', [
					{
						pattern: 'rejected connection on client endpoint',
						often,
						fields: ['remote-addr', 'error'],
						defersToError: true,
						variants: [
							{
								id: 'etcd-client-expired',
								isOfClient: true,
								pattern: /certificate has expired(?!.{0,80} is before)/,
								layer: 'setup',
								because: '{0} rejects clients with an expired certificate',
								remedy: withKubeadm(
									'Renew the client certificates, such as apiserver-etcd-client.crt of kubeadm: `kubeadm certs renew all`.',
									renewExpired,
								),
							},
						],
					},
					{
						pattern: 'rejected connection on peer endpoint',
						often,
						fields: ['remote-addr', 'error'],
						defersToError: true,
						variants: [
							{
								id: 'etcd-peer-certificate-rejected',
								pattern: /remote error: tls: (?:bad|expired|unknown) certificate/,
								layer: 'setup',
								target: 'etcd-peer',
								because: 'the other members reject the peer certificate of {0}',
								remedy: withOpenssl(command =>
									t(
										'Check its CA, its dates, and that it names the address of this member: `{0}`. The log of another member has the reason, such as a name that --peer-cert-allowed-cn lacks. Then issue a new one. etcd loads it without a restart.',
										command,
									),
								),
							},
						],
					},
					{
						pattern: /^rejected connection from /,
						name: 'rejected connection from … (3.4)',
						often,
						defersToError: true,
					},
				]),
				{
					id: 'etcd-peer-address-not-in-certificate',
					pattern: /tls: "([^"]+)" does not match any of DNSNames/,
					layer: 'setup',
					// A peer tries again at once. A single line is from a tool with a client certificate, such as a diagnosis.
					counts: 'if-lasting',
					target: 'etcd-peer',
					because: 'a peer connects from {1}, which is not in its peer certificate',
					remedy: composed(
						'The certificate is that of the peer at {1}. If its host got this address by mistake, give it the former one. Otherwise, do the following on that host.',
						remedies.certificateNames,
					),
					variants: [
						{
							...inK3s,
							id: 'k3s-peer-address-not-in-certificate',
							layer: 'setup',
							counts: 'if-lasting',
							target: 'etcd-peer',
							because: 'a peer connects from {1}, which is not in its peer certificate',
							remedy:
								'On the server with the address {1}, compare `node-ip` with the source address in `ip route get ADDRESS`, for the address of this server. They must be the same. If that server is already a member, correct the route: etcd knows it by its address. Otherwise, set `node-ip`.',
						},
					],
				},
				{
					id: 'etcd-certificate-name-not-allowed',
					pattern: /client certificate authentication failed/,
					layer: 'setup',
					counts: 'if-lasting',
					because: '{0} rejects a certificate whose name it does not allow',
					remedy:
						'Compare the certificate of the peer or client with --peer-cert-allowed-cn, --peer-cert-allowed-hostname and --client-cert-allowed-hostname of this member. Issue it with an allowed name.',
				},
				{
					id: 'etcd-certificate-usage',
					pattern: /incompatible key usage/,
					layer: 'setup',
					because: '{0} rejects a certificate that is not valid for client authentication',
					remedy:
						'Issue the certificate with the extended key usage clientAuth. The server and peer certificates of etcd need both serverAuth and clientAuth.',
				},
				{
					id: 'etcd-client-other-ca',
					isOfClient: true,
					pattern: /certificate signed by unknown authority/,
					layer: 'setup',
					counts: 'if-lasting',
					because: '{0} rejects a certificate that is from another CA',
					remedy: withKubeadm(
						'If the other members accept this client, correct the CA file of this member. Otherwise, give the client a certificate from the CA of etcd. With kubeadm, pki/etcd/ca.crt must have issued apiserver-etcd-client.crt and all certificates in pki/etcd.',
						composed(
							'If the other members accept this client, correct the CA file of this member. Otherwise, give the client a certificate from the CA of etcd.',
							etcdCredentials,
						),
					),
				},
				{
					id: 'etcd-own-certificate-rejected',
					pattern: /remote error: tls: (?:bad|unknown) certificate/,
					layer: 'setup',
					counts: 'if-lasting',
					because: 'a client or peer does not accept the certificate of {0}',
					remedy: withOpenssl(command =>
						t(
							'Read the log of the client at the address in the line: it names the reason. Check the dates, the CA and the SANs of the certificate with `{0}`.',
							command,
						),
					),
				},
				{
					id: 'etcd-client-without-tls',
					isOfClient: true,
					pattern: /first record does not look like a TLS handshake/,
					layer: 'etcd',
					kind: 'symptom',
					counts: 'if-lasting',
					because: 'a client or peer connects to {0} without TLS',
					remedy:
						'Give the program at the address in the line an https:// URL. For a peer, check the peer URLs in `etcdctl member list`.',
				},
				{
					id: 'etcd-client-without-certificate',
					isOfClient: true,
					pattern: /client didn't provide a certificate/,
					layer: 'etcd',
					kind: 'symptom',
					counts: 'if-lasting',
					because: 'a client or peer connects to {0} without a certificate',
					remedy: 'Give the program at the address in the line a client certificate from the CA of etcd.',
				},
			],
		},
		{
			id: 'etcd-tls-files-missing',
			pattern: /KeyFile and CertFile (?:are not presented|must both be present)/,
			components: ['etcd', 'etcdctl'],
			because: '{0} is to use TLS, but was not given both a certificate and its key',
			remedy:
				'For https:// URLs, etcd needs --cert-file and --key-file, or --peer-cert-file and --peer-key-file. etcdctl needs --cert and --key.',
		},
		...about('exposed', [
			{ pattern: 'serving client traffic insecurely; this is strongly discouraged!', fields: ['address'] },
			{
				pattern: /^serving (?:insecure client requests|client traffic insecurely).*discouraged/,
				name: 'serving … insecurely (3.4)',
			},
			{
				pattern: /^(?:scheme is (?:http|HTTP)|The scheme of \S+ url \S+ is HTTP)[^;]*while .*ignor/i,
				name: 'scheme is http or unix while …; ignoring …',
				fields: ['client-url', 'peer-url'],
			},
			{ pattern: 'automatically generate certificates', severity: 'info' },
			{ pattern: 'rejecting HTTP request to prevent DNS rebinding attacks', fields: ['host'] },
			{
				pattern: /^(?:check file permission: )?directory ".*" exist, but the permission is /,
				name: 'directory … exist, but the permission is …',
				inError: true,
				findingRemedy: remedies.dataDirectoryMode,
			},
		]),
		{ pattern: 'invalid authentication was requested', topic: 'authentication-failing', fields: ['user-name'] },
	],
);
