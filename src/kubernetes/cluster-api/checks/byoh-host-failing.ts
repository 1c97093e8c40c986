import { check } from '../../../engine/check.ts';
import { byohObjects, failing, reasonWords } from '../checks.ts';
import type { Severity } from '../../../model/finding.ts';
import { recentEvents } from '../../events/events.ts';
import { called, problemWith } from '../../analysis/problem.ts';
import { isOlder } from '../../analysis/time.ts';
import { wholeMessage } from '../../../base/whole-message.ts';
import { t } from '../../../base/localize.ts';

/** By type and reason, because the controller reports most of these with severity Info. */
const failures: readonly (readonly [type: string, reason: RegExp, severity: Severity])[] = [
	['K8sComponentsInstallationSucceeded', /Failed/, 'error'],
	['K8sNodeBootstrapSucceeded', /CloudInitExecutionFailed/, 'error'],
	['K8sNodeBootstrapSucceeded', /CleanK8sDirectoriesFailed/, 'warning'],
	['K8sComponentsInstallationSucceeded', /SecretUnavailable|SecretNotAvailable/, 'warning'],
	['K8sNodeBootstrapSucceeded', /SecretUnavailable|SecretNotAvailable/, 'warning'],
	['BYOHostReady', /SecretNotAvailable|WaitingForBootstrapDataSecret/, 'warning'],
];

const events: Readonly<Record<string, Severity>> = {
	InstallScriptExecutionFailed: 'error',
	BootstrapK8sNodeFailed: 'error',
	ResetK8sNodeFailed: 'warning',
	UninstallScriptExecutionFailed: 'warning',
};

/** The details are only in the log of the agent on the host. */
export default check({
	id: 'cluster-api/byoh-host-failing',
	title: 'BYOH host failed to install, join or clean up',
	remedy:
		'Check the agent log on the host. The agent requires socat, ethtool, conntrack and ebtables, and an empty /run/kubeadm.',
	severity: 'error',
	symptomOf: ['blocked'],
	needs: ['byoHosts', 'byoMachines', 'kubeEvents', 'now'],
	params: {
		minutes: {
			default: 15,
			unit: 'minutes',
			description: 'Maximum time a host or ByoMachine can wait for a Secret',
			source: 'Quorum default: workers get their bootstrap data after the control plane has started',
		},
	},
	// Source: BYOH, conditions and events of its controllers
	*run({ byoHosts, byoMachines, kubeEvents, now }, { minutes }) {
		const recent = recentEvents(kubeEvents.objects, now, 3_600_000);
		for (const object of [...(yield* byohObjects(byoHosts)), ...byoMachines.objects]) {
			const found = failures.flatMap(([type, reason, severity]) => {
				const condition = failing(object, type);
				const isEarly =
					/Secret/.test(condition?.reason ?? '') && !isOlder(now, condition?.lastTransitionTime, minutes * 60_000);
				return condition && reason.test(condition.reason) && !isEarly ? [{ condition, severity }] : [];
			});
			const event = recent.find(each => each.object.uid === object.metadata.uid && Object.hasOwn(events, each.reason));
			const [first] = found;
			if (first) {
				yield problemWith(
					object,
					t('{0}: condition {1} is False: {2}', called(object), first.condition.type, reasonWords(first.condition)),
					{ condition: first.condition, severity: first.severity },
				);
			} else if (event) {
				yield problemWith(object, t('{0}: {1}, {2}', called(object), event.reason, wholeMessage(event.message)), {
					severity: events[event.reason] ?? 'warning',
				});
			}
		}
	},
});
