import { t } from '../../../base/localize.ts';
import { parseVersion } from '../../../base/version.ts';
import { manual } from '../../../model/action.ts';
import { numberOf, textOf } from '../../../model/kubernetes.ts';
import { reasonWords } from '../checks.ts';
import { isFromTopology, type Family, type Pool } from '../fleet.ts';
import { clusterApiCondition } from '../objects.ts';
import { lastChangeOf } from '../progress.ts';
import { inWords, shortName, type Blocker } from './blocker.ts';
import { anchorIn, setField } from './steps.ts';

const path = ['spec', 'template', 'spec', 'version'];

/** Workers whose version the preflight checks refuse. A topology upgrades its workers by itself. */
export function versionOf(family: Family, { owner, sets }: Pool): Blocker | undefined {
	const controlPlane = family.controlPlane?.owner;
	const [wanted = '', allowed = ''] = [textOf(owner, ...path), textOf(controlPlane, 'spec', 'version')];
	const [own, limit] = [parseVersion(wanted), parseVersion(allowed)];
	if (!controlPlane || !own || !limit || wanted === allowed || isFromTopology(owner)) {
		return undefined;
	}
	const refusal = sets
		.flatMap(set => clusterApiCondition(set, 'ScalingUp', 'MachinesCreated') ?? [])
		.find(({ message }) => message.includes('VersionSkew'));
	const isNewer = own.minor > limit.minor && numberOf(owner, 'spec', 'replicas') !== 0;
	// The checks can be switched off, so a newer version alone blocks nothing.
	const isPending = ['RollingOut', 'ScalingUp'].some(type => clusterApiCondition(owner, type)?.status === 'True');
	if (!refusal && !(isNewer && isPending)) {
		return undefined;
	}
	return {
		kind: 'version',
		object: owner,
		effect: t('{0} cannot create Machines', inWords(family.cluster)),
		because: isNewer
			? t('{0} has version {1}, which is newer than the control plane ({2})', shortName(owner), wanted, allowed)
			: t('{0} has version {1}, but new workers need the control plane version {2}', shortName(owner), wanted, allowed),
		evidence: refusal ? [t('{0} reports {1}: {2}', 'MachineSet', refusal.type, reasonWords(refusal))] : [],
		action: [
			manual(
				t(
					'Give the workers the version of the control plane, also in your manifest. To upgrade, begin with the control plane.',
				),
				{
					calls: [setField(owner, path, JSON.stringify(allowed))],
					warning: t('Workers with another version are replaced. Their template must have an image for this version.'),
				},
			),
		],
		anchor: anchorIn(family, owner, path),
		covers: [owner, ...sets],
		isOutage: (numberOf(owner, 'status', 'readyReplicas') ?? 0) < (numberOf(owner, 'spec', 'replicas') ?? 0),
		since: refusal?.lastTransitionTime ?? lastChangeOf([owner]),
	};
}
