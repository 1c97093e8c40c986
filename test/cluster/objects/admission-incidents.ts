import assert from 'node:assert/strict';
import { join } from 'node:path';
import { makePki } from '../../support/pki.ts';
import { addOns, caBundleOf, gateService, object, shop, webhook, workload } from './applications.ts';
import { breakImage, type DoStep, type ObjectIncident } from './incident.ts';
import { serviceNames, type ObjectLab } from './object-lab.ts';

const retry = /Controllers retry/;
const gateIsDown = `kubectl -n policy wait --for=condition=Available=False deployment/gate --timeout=60s`;
const admission = 'admissionregistration.k8s.io/v1';

/** The API server needs a moment to load a new rule. */
async function deployWhenRejected(lab: ObjectLab, container = {}): Promise<void> {
	const overrides = JSON.stringify({ spec: { containers: [{ name: 'probe', image: 'app', ...container }] } });
	const probe = `kubectl -n shop run probe --image=app --dry-run=server --overrides='${overrides}'`;
	await lab.sh(`while ${probe}; do sleep 0.2; done`);
	await lab.apply(...shop({}, container));
}

function ofWebhook(
	name: string,
	reason: string,
	make: (lab: ObjectLab) => Promise<unknown>,
	follow: ObjectIncident['follow'],
): ObjectIncident {
	return {
		name,
		cause: 'kubernetes/webhook-down',
		summary: new RegExp(
			`^3 Deployments in namespace shop cannot create pods because the admission webhook gate.policy.example fails: ${reason}\\. The API server is up\\.$`,
		),
		async make(lab) {
			await lab.apply(webhook(lab));
			await make(lab);
			await deployWhenRejected(lab);
		},
		async follow(step, lab) {
			await follow(step, lab);
			await step(retry);
		},
	};
}

function ofRule(
	name: string,
	because: string,
	make: ObjectIncident['make'],
	follow: ObjectIncident['follow'],
): ObjectIncident {
	return {
		name,
		cause: 'kubernetes/pods-rejected',
		summary: new RegExp(
			`^[23] Deployments in namespace shop cannot create pods because ${because}\\. The API server is up\\.$`,
		),
		make,
		async follow(step, lab) {
			await follow(step, lab);
			await step(retry);
		},
	};
}

export async function readLogAndRollBack(step: DoStep): Promise<void> {
	assert.match(await step(/Read the pod's log/), /unknown flag/);
	await step(/roll back/);
}

const otherPki = (lab: ObjectLab, server = {}) =>
	makePki(join(lab.pki.dir, `other-${Date.now()}`), {
		ca: { commonName: 'other-ca' },
		server: { ...serviceNames, ...server },
	});

export const admissionIncidents: readonly ObjectIncident[] = [
	ofWebhook(
		'webhook-crashes',
		'its pod policy/gate-\\S+ keeps crashing with "unknown flag: --strict"',
		lab => lab.sh(`${breakImage('policy', 'deployment/gate')}; ${gateIsDown}`),
		readLogAndRollBack,
	),
	ofWebhook(
		'webhook-scaled-down',
		'its Deployment policy/gate is scaled to 0',
		lab => lab.sh('kubectl -n policy scale deployment/gate --replicas=0'),
		step => step(/Start Deployment/),
	),
	ofWebhook(
		'webhook-service-gone',
		'its Service policy/gate does not exist',
		lab => lab.sh('kubectl -n policy delete service/gate'),
		async (step, lab) => {
			await step(/Install the application/);
			await lab.apply(gateService(lab));
		},
	),
	ofWebhook(
		'webhook-wrong-port',
		'its Service policy/gate has no port \\d+',
		async lab => {
			// Without kube-proxy, the server would respond at a port that the Service lacks.
			lab.gate.mode = 'hangs';
			await lab.sh(
				`kubectl -n policy patch service/gate --type=json -p '[{"op":"add","path":"/spec/ports/0/port","value":1}]'`,
			);
		},
		async (step, lab) => {
			await step(/change it to/);
			lab.gate.mode = 'works';
		},
	),
	ofWebhook(
		'webhook-wrong-ca',
		'its caBundle does not contain the CA of its certificate',
		async lab => lab.apply(webhook(lab, (await otherPki(lab)).ca.cert)),
		(step, lab) => step(/CA_BUNDLE/, { CA_BUNDLE: caBundleOf(lab.pki.ca.cert) }),
	),
	ofWebhook(
		'webhook-expired',
		'its certificate or its CA has expired',
		async lab => {
			const pki = await otherPki(lab, { notAfter: new Date(Date.now() - 60_000) });
			lab.gate.present(pki.server);
			await lab.apply(webhook(lab, pki.ca.cert));
		},
		async (step, lab) => {
			await step(/Issue a new certificate/);
			lab.gate.present(lab.pki.server);
			await step(/If the CA is new/, { CA_BUNDLE: caBundleOf(lab.pki.ca.cert) });
		},
	),
	ofWebhook(
		'webhook-hangs',
		'it does not respond in time',
		async lab => (lab.gate.mode = 'hangs'),
		async (step, lab) => {
			await step(/overloaded/);
			lab.gate.mode = 'works';
		},
	),
	{
		name: 'webhook-blocks-itself',
		cause: 'kubernetes/webhook-down',
		summary:
			/^4 Deployments in 2 namespaces cannot create pods because .* its Deployment policy\/gate has no pods\. The API server is up\.$/,
		async make(lab) {
			lab.gate.mode = 'hangs';
			await lab.apply(webhook(lab, lab.pki.ca.cert, ['shop', 'policy']));
			await deployWhenRejected(lab);
			await lab.sh('kubectl -n policy delete pods --all');
			lab.gate.mode = 'works';
		},
		async follow(step, lab) {
			await step(/let requests pass/);
			await step(retry);
			await lab.sh('kubectl -n policy wait --for=condition=Available deployment/gate --timeout=60s');
			await step(/undo it/);
			assert.match(await lab.sh('kubectl get validatingwebhookconfiguration/gate -o yaml'), /failurePolicy: Fail/);
		},
	},
	ofRule(
		'webhook-denies',
		'the admission webhook gate.policy.example denies them',
		async lab => {
			lab.gate.mode = 'denies';
			await lab.apply(webhook(lab));
			await deployWhenRejected(lab);
		},
		async (step, lab) => {
			await step(/owner of the policy/);
			lab.gate.mode = 'works';
		},
	),
	ofRule(
		'admission-policy',
		'the ValidatingAdmissionPolicy signed denies them',
		async lab => {
			const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }];
			const validations = [{ expression: "object.spec.containers[0].image.endsWith(':2')" }];
			await lab.apply(
				object(admission, 'ValidatingAdmissionPolicy', 'signed', {
					spec: { matchConstraints: { resourceRules }, validations },
				}),
				object(admission, 'ValidatingAdmissionPolicyBinding', 'signed', {
					spec: { policyName: 'signed', validationActions: ['Deny'] },
				}),
			);
			await deployWhenRejected(lab);
		},
		async (step, lab) => {
			assert.match(await step(/Change the pod templates/), /endsWith/);
			await lab.apply(...shop({}, { image: 'images.example/app:2' }));
		},
	),
	ofRule(
		'pod-security',
		'namespace shop enforces the Pod Security Standard "restricted"',
		async lab => {
			await lab.sh('kubectl label namespace/shop pod-security.kubernetes.io/enforce=restricted');
			await deployWhenRejected(lab);
		},
		step => step(/lower the level/),
	),
	ofRule(
		'quota',
		'the ResourceQuota shop/small is used up \\(pods: 1\\)',
		async lab => {
			await lab.sh(
				`kubectl -n shop create quota small --hard=pods=1; kubectl -n shop wait quota/small '--for=jsonpath={.status.used.pods}=0'`,
			);
			await lab.apply(...shop());
		},
		async step => {
			assert.match(await step(/See what is used/), /pods +1 +1/);
			await step(/set LIMIT/, { LIMIT: '10' });
		},
	),
	ofRule(
		'limit-range',
		'a LimitRange of namespace shop does not allow their requests or limits',
		async lab => {
			await lab.apply(
				object('v1', 'LimitRange', 'shop/small', { spec: { limits: [{ type: 'Container', max: { cpu: '1' } }] } }),
			);
			await deployWhenRejected(lab, { resources: { limits: { cpu: '2' } } });
		},
		async (step, lab) => {
			assert.match(await step(/to fit it/), /Container +cpu/);
			await lab.apply(...shop({}, { resources: { limits: { cpu: '1' } } }));
		},
	),
	{
		name: 'webhook-and-two-other-faults',
		cause: 'kubernetes/webhook-down',
		summary: /^3 Deployments in namespace shop cannot create pods because .* is scaled to 0\. The API server is up\.$/,
		otherCauses: ['kubernetes/dns-down', 'kubernetes/container-fails'],
		async make(lab) {
			await lab.apply(workload('policy/neighbor', {}, { image: 'images.example/app:broken' }), webhook(lab));
			await lab.sh(
				'kubectl -n policy scale deployment/gate --replicas=0; kubectl -n kube-system scale deployment/coredns --replicas=0',
			);
			await deployWhenRejected(lab);
		},
		async follow(step, lab) {
			await step(/Start Deployment policy/);
			await step(/Start Deployment kube-system/);
			await step(retry);
			await lab.sh('kubectl -n policy delete deployment/neighbor');
		},
	},
	{
		name: 'conversion-webhook',
		cause: 'kubernetes/conversion-webhook-down',
		summary:
			/^Requests for orders.shop.example in another version fail because .* policy\/gate is scaled to 0\. The API server is up\.$/,
		async make(lab) {
			const schema = { openAPIV3Schema: { type: 'object' } };
			const clientConfig = {
				service: { namespace: 'policy', name: 'gate', port: lab.port },
				caBundle: caBundleOf(lab.pki.ca.cert),
			};
			const spec = {
				group: 'shop.example',
				scope: 'Namespaced',
				names: { plural: 'orders', kind: 'Order' },
				versions: ['v1', 'v2'].map(name => ({ name, served: true, storage: name === 'v1', schema })),
				conversion: { strategy: 'Webhook', webhook: { conversionReviewVersions: ['v1'], clientConfig } },
			};
			await lab.apply(object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'orders.shop.example', { spec }));
			await lab.sh('kubectl -n policy scale deployment/gate --replicas=0');
		},
		follow: step => step(/Start Deployment/),
	},
	{
		name: 'aggregated-api',
		cause: 'kubernetes/api-service-down',
		summary:
			/^3 namespaces cannot be deleted and HorizontalPodAutoscaler shop\/web cannot scale because the API metrics.k8s.io is not available: its pod \S+ keeps crashing with "unknown flag: --strict"\. The API server is up\.$/,
		async make(lab) {
			await lab.apply(...shop());
			await lab.sh(`${breakImage('metrics', 'deployment/metrics-server')}
				kubectl wait --for=condition=Available=False apiservice/v1beta1.metrics.k8s.io --timeout=60s
				kubectl delete apiservice/v1beta1.metrics.k8s.io`);
			// The API server keeps the discovery of an API that has worked, so this one is registered while it is down.
			await lab.apply(...addOns(lab).filter(({ kind }) => kind === 'APIService'));
			await lab.sh(`sleep 3; kubectl -n shop autoscale deployment/web --max=2
				for n in 1 2 3; do kubectl create namespace review-$n; kubectl delete namespace review-$n --wait=false; done`);
		},
		async follow(step, lab) {
			await readLogAndRollBack(step);
			// The double of metrics-server has no metrics for the autoscaler.
			await lab.sh(
				'kubectl -n shop delete hpa/web; kubectl wait --for=delete namespace review-1 review-2 review-3 --timeout=120s',
			);
		},
	},
];
