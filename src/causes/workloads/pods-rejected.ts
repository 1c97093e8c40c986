import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { cause } from '../../engine/cause.ts';
import {
	findRejectingSchema,
	flowControlFacts,
	isTooManyRequests,
	type RejectingSchema,
} from '../../kubernetes/analysis/components/flow-control.ts';
import { kubectl, manual, type Step } from '../../model/action.ts';
import { fieldAnchorIn } from '../../model/anchor.ts';
import type { Facts } from '../../model/facts.ts';
import type { Anchor } from '../../model/finding.ts';
import { podSpecPath } from '../../kubernetes/analysis/applications/template-anchor.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { keyOf } from '../../kubernetes/analysis/lookup.ts';
import { refusalsOf, type Refusal } from '../../kubernetes/analysis/workloads/refusals.ts';
import { joinSteps, onObject, retryCreation, scopeOf, shortName } from '../../kubernetes/steps/object-steps.ts';

/** The rule that rejects a pod. Equal `because` means the same rule. */
interface Rule {
	readonly because: string;
	/** For a rule of a namespace: replaces `because` if several namespaces have such a rule. */
	readonly shared?: string;
	readonly steps: readonly Step[];
	readonly anchor?: Anchor | undefined;
	/** Only for requests that are rejected whatever the pod is. The finding about the rejections then follows from it, too. */
	readonly throttling?: RejectingSchema | undefined;
}

/** A ResourceQuota, a LimitRange, Pod Security, an admission policy, a working webhook or a FlowSchema rejects new pods. */
export default cause({
	id: 'kubernetes/pods-rejected',
	title: 'Quota or policy is rejecting pods',
	isProved: true,
	needs: ['now'],
	uses: [...dependencyFacts, ...flowControlFacts],
	acceptsPartial: true,
	explains: [...dependentChecks, 'kubernetes/requests-rejected'],
	*find(facts, findings) {
		const ruled = refusalsOf(facts).flatMap(refusal => {
			const rule = quotaRule(refusal) ?? policyRule(refusal) ?? validationRule(refusal) ?? flowRule(refusal, facts);
			return rule ? [{ ...refusal, rule }] : [];
		});
		for (const all of Map.groupBy(ruled, ({ rule }) => rule.shared ?? rule.because).values()) {
			const [first] = all;
			const own = all.map(({ workload }) => workload);
			const broken = own.map(workload => `Creation/${keyOf(workload)}`);
			const { findings: explains, workloads, links } = dependentsOf(facts, findings, broken);
			if (first) {
				const rules = [...new Map(all.map(({ rule }) => [rule.because, rule])).values()];
				const { because, shared = because, anchor, throttling } = first.rule;
				yield {
					about: workloadsInWords(workloads),
					effect: t('{0} cannot create pods', workloadsInWords(workloads)),
					because: rules.length > 1 ? shared : because,
					evidence: [
						t('{0}: {1}', keyOf(first.workload), wholeMessage(first.message)),
						...(throttling?.evidence ?? []),
						...links,
					],
					action: [...joinSteps(rules.flatMap(({ steps }) => steps)), ...retryCreation(own, facts.now)],
					// Jobs that wait for a quota are a queue.
					impact: workloads.every(({ kind }) => kind.endsWith('Job')) && quotaRule(first) ? 'load' : 'workloads',
					layer: 'admission',
					...(anchor && { anchor }),
					anchors: all.flatMap(({ rule }) => rule.anchor ?? []),
					...(throttling && { isProved: false }),
					explains: [
						...explains,
						...findings.filter(({ check }) => throttling && check === 'kubernetes/requests-rejected'),
					],
				};
			}
		}
	},
});

/** Source: Kubernetes, the admission plugins ResourceQuota and LimitRanger. */
function quotaRule({ workload, message }: Refusal): Rule | undefined {
	const { namespace = '' } = workload;
	const [, verb, name] = /(exceeded|failed) quota: ([a-z0-9][\w.-]{0,252})/.exec(message) ?? [];
	if (name !== undefined) {
		const quota = { ...workload, kind: 'ResourceQuota', name };
		const [, resource = '', limit = ''] = /limited: ([\w./-]{1,317})=([\w.]{1,30})/.exec(message) ?? [];
		const path = resource === '' ? [] : [resource];
		const anchor = fieldAnchorIn({ apiVersion: 'v1', kindName: quota.kind, namespace, name }, 'spec', 'hard', ...path);
		if (verb === 'failed') {
			const text = t(
				'Set the requests and limits that the message names in each container, or add a LimitRange with defaults.',
			);
			return {
				because: t('the ResourceQuota {0} requires requests or limits that are not set', shortName(quota)),
				shared: t('their ResourceQuotas require requests or limits that are not set'),
				steps: [manual(text, { calls: [onObject('describe', quota)] })],
				anchor,
			};
		}
		const patch = { before: `--patch={"spec":{"hard":{"${resource}":"`, variable: 'LIMIT', after: '"}}}' };
		return {
			because: t('the ResourceQuota {0} is used up ({1}: {2})', shortName(quota), resource, limit),
			steps: [
				manual(t('See what is used, and scale down what the namespace does not need.'), {
					calls: [onObject('describe', quota)],
				}),
				manual(t('Or, if the owner of the quota agrees, set LIMIT to a higher value than {0}, and run:', limit), {
					calls: [onObject('patch', quota, patch)],
				}),
			],
			anchor,
		};
	}
	if (
		!/(?:m(?:ax|in)imum \S+ usage|limit to request ratio) per (?:Container|Pod|PersistentVolumeClaim) is/.test(message)
	) {
		return undefined;
	}
	return {
		because: t('a LimitRange of namespace {0} does not allow their requests or limits', namespace),
		shared: t('the LimitRanges of their namespaces do not allow their requests or limits'),
		steps: [
			manual(t('Change the requests and limits of the containers to fit it, or correct the LimitRange.'), {
				calls: [kubectl(...scopeOf(workload.namespace), 'describe', 'limitranges')],
			}),
		],
		anchor: fieldAnchorIn(
			{
				apiVersion: workload.kind.endsWith('Job') ? 'batch/v1' : 'apps/v1',
				kindName: workload.kind,
				namespace,
				name: workload.name,
			},
			...[...podSpecPath(workload.kind), 'containers', 0, 'resources'],
		),
	};
}

function policyRule({ workload: { namespace = '' }, message }: Refusal): Rule | undefined {
	const comply = manual(
		t('Change the pod templates as the message says, or ask the owner of the policy to correct it.'),
	);
	const [, level] = /violates PodSecurity "(\w{1,20}):/.exec(message) ?? [];
	if (level !== undefined) {
		const label = 'pod-security.kubernetes.io/enforce';
		const setLevel = (value: string) => [
			kubectl('label', '--overwrite', `namespace/${namespace}`, `${label}=${value}`),
		];
		return {
			because: t('namespace {0} enforces the Pod Security Standard "{1}"', namespace, level),
			shared: t('their namespaces enforce the Pod Security Standard "{0}"', level),
			steps: [
				comply,
				manual(t('Only if the pods need these privileges: lower the level of the namespace.'), {
					warning: t('All pods of the namespace can then use them.'),
					calls: setLevel(level === 'restricted' ? 'baseline' : 'privileged'),
				}),
				manual(t('If you did that, undo it when the pods comply.'), { calls: setLevel(level) }),
			],
			anchor: fieldAnchorIn({ apiVersion: 'v1', kindName: 'Namespace', name: namespace }, 'metadata', 'labels', label),
		};
	}
	const [, policy] = /ValidatingAdmissionPolicy '([a-z0-9][\w.-]{0,252})'/.exec(message) ?? [];
	if (policy !== undefined) {
		const kind = 'ValidatingAdmissionPolicy';
		const [, binding] =
			/with binding '([a-z0-9][\w.-]{0,252})' denied request: failed to configure binding: no params found/.exec(
				message,
			) ?? [];
		if (binding !== undefined) {
			return {
				because: t(
					'the ValidatingAdmissionPolicy {0} denies them: the parameter object of its binding {1} does not exist',
					policy,
					binding,
				),
				steps: [
					manual(t('Create the object that paramRef of the binding names, or correct paramRef.'), {
						calls: [onObject('get', { kind: `${kind}Binding`, name: binding }, '--output=yaml')],
					}),
				],
				anchor: fieldAnchorIn(
					{ apiVersion: 'admissionregistration.k8s.io/v1', kindName: `${kind}Binding`, name: binding },
					'spec',
					'paramRef',
				),
			};
		}
		return {
			because: t('the ValidatingAdmissionPolicy {0} denies them', policy),
			steps: [{ ...comply, calls: [onObject('get', { kind, name: policy }, '--output=yaml')] }],
			anchor: fieldAnchorIn({ apiVersion: 'admissionregistration.k8s.io/v1', kindName: kind, name: policy }, 'spec'),
		};
	}
	const [, webhook] = /admission webhook "([^"]{1,253})" denied the request/.exec(message) ?? [];
	return webhook === undefined
		? undefined
		: { because: t('the admission webhook {0} denies them', webhook), steps: [comply] };
}

/** The template was valid when it was saved, so the rules of the API server have changed, or something has changed the pod. */
function validationRule({ message }: Refusal): Rule | undefined {
	const [, error] = /Pod "[^"]{1,253}" is invalid: (.+)/.exec(message) ?? [];
	const text = t('Correct this field in the pod template, or the setting or webhook that makes it invalid.');
	return error === undefined
		? undefined
		: { because: t('the API server refuses them as invalid: {0}', wholeMessage(error, 200)), steps: [manual(text)] };
}

/** The metrics count the rejections of each FlowSchema, but not whose requests they were. */
function flowRule({ message }: Refusal, facts: Partial<Facts>): Rule | undefined {
	const throttling = isTooManyRequests(message) ? findRejectingSchema(facts) : undefined;
	if (!throttling) {
		return undefined;
	}
	const { name } = throttling;
	const text = t(
		'Give the priority level of this FlowSchema more shares, or take the service accounts of kube-system out of its rules. If a client holds its seats, stop that client.',
	);
	return {
		because: t('the FlowSchema {0} rejects the requests of the controllers', name),
		steps: [manual(text, { calls: [onObject('get', { kind: 'FlowSchema', name }, '--output=yaml')] })],
		anchor: fieldAnchorIn({ apiVersion: 'flowcontrol.apiserver.k8s.io/v1', kindName: 'FlowSchema', name }, 'spec'),
		throttling,
	};
}
