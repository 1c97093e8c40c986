import { check } from '../../../engine/check.ts';
import { called, installed, problemWith } from '../../analysis/problem.ts';
import { isOlder } from '../../analysis/time.ts';
import { fieldOf, itemsOf, textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** Pods that use the claim do not start. */
export default check({
	id: 'kubernetes/resource-claim-stuck',
	title: 'ResourceClaim has no allocated devices',
	remedy: 'Check that the driver of the device class is running and publishes devices (ResourceSlices).',
	severity: 'warning',
	needs: ['resourceClaims', 'resourceSlices', 'deviceClasses', 'now'],
	params: {
		minutes: {
			default: 5,
			unit: 'minutes',
			description: 'Maximum waiting time',
			source: 'Quorum default: same as for pods',
		},
	},
	*run({ resourceClaims, resourceSlices, deviceClasses, now }, { minutes }) {
		const claims = yield* installed(resourceClaims, 'resource.k8s.io');
		for (const claim of claims) {
			const isOpen =
				fieldOf(claim, 'status', 'allocation') === undefined &&
				isOlder(now, claim.metadata.creationTimestamp, minutes * 60_000);
			const classes = itemsOf(claim, 'spec', 'devices', 'requests').map(
				request => textOf(request, 'exactly', 'deviceClassName') ?? textOf(request, 'deviceClassName'),
			);
			const lost = classes.find(
				name => name !== undefined && !deviceClasses.objects.some(({ metadata }) => metadata.name === name),
			);
			if (lost !== undefined) {
				yield problemWith(claim, t('{0} refers to DeviceClass {1}, which does not exist.', called(claim), lost), {
					severity: 'error',
				});
			} else if (isOpen) {
				yield problemWith(
					claim,
					resourceSlices.objects.length === 0
						? t('{0} has no allocated device: no driver publishes devices.', called(claim))
						: t('{0} has no allocated device.', called(claim)),
				);
			}
		}
	},
});
