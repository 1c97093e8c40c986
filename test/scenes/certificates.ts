import apiServerCertificateExpires from '../../src/kubernetes/checks/certificates/api-server-certificate-expires.ts';
import apiServerCertificateMismatch from '../../src/kubernetes/checks/certificates/api-server-certificate-mismatch.ts';
import clientCertificateExpires from '../../src/kubernetes/checks/certificates/client-certificate-expires.ts';
import clockSkew from '../../src/kubernetes/checks/nodes/clock-skew.ts';
import distributionCertificatesExpire from '../../src/kubernetes/checks/certificates/distribution-certificates-expire.ts';
import signingRequestPending from '../../src/kubernetes/checks/certificates/signing-request-pending.ts';
import tlsSecretExpires from '../../src/kubernetes/checks/certificates/tls-secret-expires.ts';
import trustBundleExpired from '../../src/kubernetes/checks/certificates/trust-bundle-expired.ts';
import type { Certificate, Handshake } from '../../src/model/facts.ts';
import type { Json, KubeObject, ObjectCertificate } from '../../src/model/kubernetes.ts';
import { certificateOf, handshakeOf } from '../support/facts.ts';
import {
	ago,
	conditionsAs,
	kubeEventOf,
	namespacedOf,
	nodeOf,
	objectOf,
	podOf,
} from '../support/kubernetes-objects.ts';
import { scene, type Scene, type Staging } from './scene.ts';

const soon = certificateOf({ notAfter: '2026-08-24T00:00:00.000Z' });
const forgotten = certificateOf({ notAfter: '2026-05-01T00:00:00.000Z', names: ['web.example'] });
const tlsSecret = { apiVersion: 'v1', kind: 'Secret', namespace: 'default', name: 'web-tls' };

function shown(leaf: Certificate, more: Partial<Handshake> = {}): Staging {
	return {
		kubernetesCertificates: { server: 'https://10.0.0.1:6443', handshake: handshakeOf(0, leaf, more), authorities: [] },
	};
}

function client(certificate: Certificate): Staging {
	return { kubernetesCertificates: { server: 'https://10.0.0.1:6443', client: certificate, authorities: [] } };
}

function requestOf(minutes: number, status: Readonly<Record<string, Json>>, name = 'csr-1'): KubeObject {
	return objectOf(
		'certificates.k8s.io/v1',
		'CertificateSigningRequest',
		name,
		{
			spec: {
				signerName: 'kubernetes.io/kubelet-serving',
				username: 'system:node:w-1',
				request: csr,
				usages: ['digital signature', 'server auth'],
			},
			status,
		},
		{ creationTimestamp: ago(minutes) },
	);
}

/** The content of the request does not matter. */
const csr = '';

function secretWith(certificate: Certificate, keyFits = true): ObjectCertificate {
	return { object: tlsSecret, field: 'data[tls.crt]', certificate, keyFits };
}

const ingress = namespacedOf('networking.k8s.io/v1', 'Ingress', 'web', {
	spec: {
		tls: [{ hosts: ['web.example'], secretName: 'web-tls' }],
		defaultBackend: { service: { name: 'web', port: { number: 80 } } },
	},
});
const w1 = nodeOf('w-1');

export const certificateScenes: readonly Scene[] = [
	scene(apiServerCertificateExpires, [shown(certificateOf())], {
		name: 'it expires within days',
		given: shown(soon),
		findings: [
			{
				severity: 'error',
				message: /certificate of the API server https:\/\/10.0.0.1:6443 expires in 3 days, on 2026-08-24/,
				anchor: 'kube-apiserver --tls-cert-file --client-ca-file',
			},
		],
	}),
	scene(
		apiServerCertificateMismatch,
		[shown(certificateOf())],
		{
			name: 'it lacks the name',
			given: shown(certificateOf(), { nameMismatch: 'it names cp-1 alone' }),
			findings: [{ severity: 'error', message: /it names cp-1/, anchor: 'kube-apiserver --tls-cert-file' }],
		},
		{
			name: 'another CA signed it',
			given: shown(certificateOf(), { untrusted: 'SELF_SIGNED_CERT_IN_CHAIN' }),
			findings: [
				{ severity: 'error', message: /is not signed by the CA in/, anchor: 'kube-apiserver --tls-cert-file' },
			],
		},
	),
	scene(
		clientCertificateExpires,
		[client(certificateOf())],
		{
			name: 'it expires within days',
			given: client(soon),
			findings: [{ severity: 'error', message: /expires in 3 days/ }],
		},
		{
			name: 'it is not for clients',
			given: client(certificateOf({ clientAuth: false })),
			findings: [{ severity: 'error', message: /does not have the extended key usage/ }],
		},
	),
	scene(
		signingRequestPending,
		[
			{
				certificateSigningRequests: [
					requestOf(5, {}),
					requestOf(500, { conditions: conditionsAs({ Approved: 'True' }) }, 'csr-2'),
				],
			},
		],
		{
			name: 'nobody approves a request',
			given: { certificateSigningRequests: [requestOf(90, {})] },
			findings: [{ severity: 'warning', message: /kubernetes\.io\/kubelet-serving is not approved/ }],
		},
	),
	scene(
		tlsSecretExpires,
		[
			{
				secretCertificates: [secretWith(certificateOf({ names: ['*.example', 'web.example'] }))],
				ingresses: [ingress],
			},
		],
		{
			name: 'it expires within days',
			given: { secretCertificates: [secretWith(soon)] },
			findings: [{ severity: 'warning', message: /The certificate in data\[tls\.crt\] of/ }],
		},
		{
			name: 'it expired months ago, and nothing uses it',
			given: { secretCertificates: [secretWith(forgotten)], pods: [podOf('web')] },
			findings: [{ severity: 'warning', message: /expired on 2026-05-01/ }],
		},
		{
			name: 'it expired months ago, and an Ingress uses it',
			given: { secretCertificates: [secretWith(forgotten)], pods: [podOf('web')], ingresses: [ingress] },
			findings: [{ severity: 'error', message: /expired on 2026-05-01/ }],
		},
		{
			name: 'it expired months ago, and a pod mounts it',
			given: {
				secretCertificates: [secretWith(forgotten)],
				pods: [podOf('web', { spec: { volumes: [{ name: 'tls', secret: { secretName: 'web-tls' } }] } })],
			},
			findings: [{ severity: 'error', message: /expired on 2026-05-01/ }],
		},
		{
			name: 'it expired yesterday, and its user is not known',
			given: { secretCertificates: [secretWith(certificateOf({ notAfter: ago(24 * 60) }))], pods: [podOf('web')] },
			findings: [{ severity: 'error', message: /expired on 2026-08-19/ }],
		},
		{
			name: 'the key does not match',
			given: { secretCertificates: [secretWith(certificateOf(), false)] },
			findings: [{ severity: 'error', message: /key.*its certificate/ }],
		},
		{
			name: 'it lacks an Ingress host',
			given: { secretCertificates: [secretWith(certificateOf({ names: ['other.example'] }))], ingresses: [ingress] },
			findings: [{ severity: 'warning', message: /a host of an Ingress that uses/ }],
		},
	),
	scene(
		trustBundleExpired,
		[{ bundleCertificates: [secretWith(certificateOf())] }],
		{
			name: 'a webhook CA expires within days',
			given: {
				bundleCertificates: [
					{
						...secretWith(soon),
						object: {
							apiVersion: 'admissionregistration.k8s.io/v1',
							kind: 'ValidatingWebhookConfiguration',
							name: 'hook',
						},
					},
				],
			},
			findings: [{ severity: 'warning', message: /ValidatingWebhookConfiguration\/hook/ }],
		},
		{
			name: 'an expired CA is left beside its successor',
			given: {
				bundleCertificates: [certificateOf({ notAfter: '2026-01-01T00:00:00.000Z' }), certificateOf()].map(each =>
					secretWith(each),
				),
			},
			findings: [{ severity: 'warning', message: /expired on 2026-01-01/ }],
		},
	),
	scene(clockSkew, [{ apiServerClock: { offsetMs: -20_000, uncertaintyMs: 500 } }], {
		name: 'the API server is behind',
		given: { apiServerClock: { offsetMs: -90_000, uncertaintyMs: 500 } },
		findings: [{ severity: 'warning', message: /1.5 min behind/ }],
	}),
	scene(distributionCertificatesExpire, [{ kubeEvents: [kubeEventOf('Starting', w1)] }], {
		name: 'a node warns of expiry',
		given: { kubeEvents: [kubeEventOf('CertificateExpirationWarning', w1, 'kubelet: expires soon')] },
		findings: [{ severity: 'warning', message: /Node\/w-1: kubelet: expires soon/ }],
	}),
];
