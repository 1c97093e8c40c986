import { t } from '../../base/localize.ts';
import { cause } from '../../engine/cause.ts';
import { namesOf } from '../../base/name-list.ts';
import { manual, type Call, type Step } from '../../model/action.ts';
import type { CheckId } from '../../model/check-ids.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { fieldOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { keyOf, type Lists } from '../../kubernetes/analysis/lookup.ts';
import { fieldAnchor } from '../../kubernetes/analysis/problem.ts';
import { failedCallsOf } from '../../kubernetes/analysis/webhook-calls.ts';
import { intercepts, interceptedBy, serviceOf, webhooksOf, type Webhook } from '../../kubernetes/analysis/webhooks.ts';
import { callFaultOf, serviceFaultOf, type BackendFault } from '../../kubernetes/analysis/backend-fault.ts';
import { onObject, retryCreation } from '../../kubernetes/steps/object-steps.ts';
import { hasExpired } from '../../model/certificate-age.ts';

const certificateChecks: readonly CheckId[] = ['kubernetes/trust-bundle-expired', 'kubernetes/tls-secret-expires'];
/** What fails if nobody can renew a Lease. */
const leaseChecks: readonly CheckId[] = [
	'kubernetes/leader-lost',
	'kubernetes/node-lease-stale',
	'kubernetes/leader-flaps',
];

type WebhookFacts = Lists & Pick<Facts, 'now'> & Partial<Pick<Facts, 'bundleCertificates'>>;

/**
 * Calls to an admission webhook fail: its Service or port is missing, its pods do not run, its certificate is wrong, or it
 * times out. Webhooks of one server share one cause.
 */
export default cause({
	id: 'kubernetes/webhook-down',
	title: 'Admission webhook is not working',
	isProved: true,
	needs: ['validatingWebhookConfigurations', 'mutatingWebhookConfigurations', 'now'],
	uses: [...dependencyFacts, 'podLogs', 'bundleCertificates'],
	acceptsPartial: true,
	explains: [...dependentChecks, ...certificateChecks, ...leaseChecks],
	*find(facts, findings) {
		const failing = webhooksOf(facts).flatMap(each => {
			const fault = each.isFatal ? faultOf(facts, each) : undefined;
			return fault ? [{ ...each, fault }] : [];
		});
		const servers = Map.groupBy(failing, ({ webhook, fault }) =>
			JSON.stringify([serviceOf(fieldOf(webhook, 'clientConfig')), fault.reason]),
		);
		for (const [first, ...others] of servers.values()) {
			if (!first) {
				continue;
			}
			const [{ fault }, all] = [first, [first, ...others]];
			const hooks = all.map(({ name }) => `Webhook/${name}`);
			const { workloads } = dependentsOf(facts, findings, hooks);
			if (fault.isStarting && workloads.length === 0) {
				continue;
			}
			const { findings: own, links } = dependentsOf(facts, findings, [...hooks, ...fault.broken]);
			const blocksLeases = all.some(({ webhook }) => intercepts(webhook, 'coordination.k8s.io', 'leases'));
			const names = namesOf(all.map(({ name }) => name));
			// The messages of a Service are more exact than those of the check.
			const evidence = fault.evidence.length > 0 ? fault.evidence : links.slice(0, 1);
			yield {
				about: names,
				effect:
					workloads.length > 0
						? t('{0} cannot create pods', workloadsInWords(workloads))
						: t('Changes to {0} are rejected', namesOf(all.flatMap(({ webhook }) => interceptedBy(webhook)))),
				because:
					others.length === 0
						? t('the admission webhook {0} fails: {1}', names, fault.reason)
						: t('the server of the admission webhooks {0} fails: {1}', names, fault.reason),
				evidence: [...evidence, t('With failurePolicy Fail, the API server rejects each request that needs it.')],
				action: [...fault.steps, ...bypass(all), ...retryCreation(workloads, facts.now)],
				impact: 'workloads',
				layer: 'admission',
				anchor: fault.anchor ?? fieldAnchor(first.configuration, 'webhooks', first.index, 'clientConfig'),
				explains: [
					...own,
					...findings.filter(
						each => (blocksLeases && leaseChecks.includes(each.check)) || isOfCertificate(each, all, fault),
					),
				],
			};
		}
	},
});

function faultOf(facts: WebhookFacts, { configuration, webhook, name, index }: Webhook): BackendFault | undefined {
	const ofService = serviceFaultOf(facts, fieldOf(webhook, 'clientConfig'));
	const message = failedCallsOf(facts).get(name) ?? expiredBundle(facts, configuration, index);
	const before = `--patch=[{"op":"add","path":"/webhooks/${index}/clientConfig/caBundle","value":"`;
	const setBundle = onObject('patch', configuration, '--type=json', { before, variable: 'CA_BUNDLE', after: '"}]' });
	return ofService ?? (message === undefined ? undefined : callFaultOf(message, [setBundle]));
}

/** No call can succeed if all CA certificates have expired, whether or not an event shows one. */
function expiredBundle(
	{ bundleCertificates = [], now }: WebhookFacts,
	configuration: KubeObject,
	index: number,
): string | undefined {
	const own = bundleCertificates.filter(
		({ object, field }) => field.startsWith(`webhooks[${index}]`) && keyOf(object) === keyOf(configuration),
	);
	const isExpired = own.length > 0 && own.every(({ certificate }) => hasExpired(certificate, now));
	return isExpired ? `caBundle: certificate has expired (${own.at(-1)?.certificate.notAfter})` : undefined;
}

/** An expired certificate in the configuration, or in a Secret next to the server, if that is why calls fail. */
function isOfCertificate({ check, subject, severity }: Finding, all: readonly Webhook[], fault: BackendFault): boolean {
	return (
		certificateChecks.includes(check) &&
		severity === 'error' &&
		subject.kind === 'object' &&
		fault.evidence.some(line => line.includes('certificate has expired')) &&
		all.some(({ configuration, webhook }) =>
			subject.kindName === 'Secret'
				? subject.namespace === textOf(webhook, 'clientConfig', 'service', 'namespace')
				: subject.name === configuration.metadata.name,
		)
	);
}

function bypass(all: readonly Webhook[]): Step[] {
	const setPolicy = (failurePolicy: string): Call[] =>
		[...Map.groupBy(all, ({ configuration }) => configuration)].map(([configuration, own]) => {
			const webhooks = own.map(({ name }) => ({ name, failurePolicy }));
			return onObject('patch', configuration, `--patch=${JSON.stringify({ webhooks })}`);
		});
	return [
		manual(t('Only if the repair cannot wait, or the webhook blocks its own repair: let requests pass without it.'), {
			warning: t('Objects are then stored without its checks and changes, and stay so.'),
			calls: setPolicy('Ignore'),
		}),
		manual(t('If you did that, undo it when the webhook works.'), { calls: setPolicy('Fail') }),
	];
}
