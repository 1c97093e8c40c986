import { t } from '../../base/localize.ts';
import { allNamesOf, namesOf } from '../../base/name-list.ts';
import { manual, type ManualStep, type StepMember } from '../../model/action.ts';
import type { From } from '../../model/facts.ts';
import { nameOf } from '../analysis/names.ts';

export const ownFiles = ['--peer-cert-file', '--peer-key-file'];

/** Why members do not accept a peer certificate that has not expired. */
export type Fault = 'authority' | 'name' | 'usage' | 'early' | 'trust' | 'subject';

export function describeExpiry(
	names: string,
	date: string,
	members: readonly StepMember[],
): { readonly because: string; readonly renew: ManualStep } {
	const text = t(
		'Renew the peer certificate of {0} (with kubeadm: `kubeadm certs renew all` on that node, then also restart the API server).',
		names,
	);
	const intent = { to: 'renew', lead: t('Renew the peer certificate of {0}.', names) } as const;
	return {
		because: t('the peer certificate of {0} expired on {1}', names, date),
		renew: manual(text, { members, replaceFiles: ownFiles, repair: 'renew', intent }),
	};
}

export function describeFault(
	fault: Fault,
	replies: readonly From[],
	isAll: boolean,
): { readonly because: string; readonly action: string; readonly files?: readonly string[] } {
	const names = namesOf(replies.map(nameOf));
	const files = [...ownFiles, '--peer-trusted-ca-file'];
	switch (fault) {
		case 'authority':
			return isAll
				? {
						because: t('{0} have peer certificates from different CAs', names),
						action: t(
							'Issue all peer certificates from one CA, and put that CA into --peer-trusted-ca-file on all members.',
						),
						files,
					}
				: {
						because:
							replies.length === 1
								? t('{0} has a peer certificate from another CA', names)
								: t('{0} have peer certificates from another CA', names),
						action: t(
							'Issue the peer certificate of {0} from the CA of the other members, and put that CA into its --peer-trusted-ca-file. To change the CA instead, first put both CAs into this file on all members.',
							names,
						),
						files,
					};
		case 'name':
			return {
				because: t('the peer certificate of {0} is not valid for its peer URL', names),
				action: t(
					'Issue a certificate with the host of {0} as a SAN.',
					allNamesOf(replies.map(({ endpoint }) => endpoint)),
				),
			};
		case 'usage':
			return {
				because: t('the peer certificate of {0} is not valid for both ends of a connection', names),
				action: t('Issue the peer certificate of {0} with the extended key usages serverAuth and clientAuth.', names),
			};
		case 'early':
			return {
				because: t('the peer certificate of {0} is not valid yet', names),
				action: t(
					'Correct the clock of the machine that issued it, and issue the peer certificate of {0} again.',
					names,
				),
			};
		case 'trust':
			return {
				because: t('the CA of the other peer certificates is not trusted by {0}', names),
				action: t(
					'Add the CA of the other members to the --peer-trusted-ca-file of {0}. During a change of the CA, this file needs both CAs on all members.',
					names,
				),
				files: ['--peer-trusted-ca-file'],
			};
		case 'subject':
			return {
				because: t('the common name in the peer certificate of {0} is not in --peer-cert-allowed-cn', names),
				action: t(
					'Issue the peer certificate of {0} with a common name (CN) that is in --peer-cert-allowed-cn of the other members.',
					names,
				),
			};
	}
}
