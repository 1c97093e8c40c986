import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { cause } from '../../engine/cause.ts';
import { kindAndName } from '../../kubernetes/analysis/managers/manager-words.ts';
import {
	isOptionalForKubeadm,
	kubeadmRoleFacts,
	listKubeadmRepairs,
} from '../../kubernetes/analysis/roles/kubeadm-roles.ts';
import { objectChangeStep } from '../../kubernetes/steps/change-steps.ts';
import type { Step } from '../../model/action.ts';
import type { ObjectChange } from '../../model/changes/object-change.ts';

const forRenewal = 'kubeadm:node-autoapprove-certificate-rotation';

/** A role or a binding that `kubeadm join` or the renewal of a kubelet's certificate needs was deleted or changed. */
export default cause({
	id: 'kubernetes/nodes-cannot-join',
	title: 'Nodes cannot join or renew their certificates',
	isProved: true,
	needs: [...kubeadmRoleFacts, 'apiServerVersion'],
	explains: ['kubernetes/kubeadm-role-missing', 'kubernetes/signing-request-pending'],
	*find(facts, findings) {
		const own = findings.filter(({ check }) => check === 'kubernetes/kubeadm-role-missing');
		const repairs = own.length > 0 ? (listKubeadmRepairs(facts) ?? []) : [];
		if (repairs.length === 0) {
			return;
		}
		const isOfRenewal = repairs.every(({ object }) => object.name === forRenewal);
		const names = namesOf(repairs.map(({ object }) => kindAndName(object)));
		const isMissing = repairs.every(({ kind }) => kind.startsWith('create-'));
		const missing = repairs.length === 1 ? t('the {0} is missing', names) : t('{0} are missing', names);
		yield {
			effect: isOfRenewal ? t('Kubelets cannot renew their certificates') : t('New nodes cannot join'),
			because: isMissing ? missing : t('{0} no longer has what kubeadm gave it', names),
			evidence: [],
			action: repairs.map(toStep),
			impact: 'load',
			layer: 'admission',
			urgentIf: isOfRenewal ? t('the certificate of a kubelet expires soon') : t('nodes must join'),
			explains: repairs.some(({ object }) => object.name.includes('autoapprove')) ? findings : own,
		};
	},
});

function toStep(change: ObjectChange): Step {
	const warning = t(
		'Some clusters remove it on purpose, to end anonymous discovery or the automatic approval of nodes.',
	);
	return { ...objectChangeStep(change), ...(isOptionalForKubeadm(change.object) && { warning }) };
}
