import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { compared } from '../../analysis/cluster.ts';
import { t } from '../../../base/localize.ts';

/** This is normal during a CA rotation. Afterwards, clients that trust only one CA cannot connect to some members. */
export default check({
	id: 'etcd/certificate-issuers-differ',
	title: 'Server certificates are issued by different CAs',
	remedy: 'Finish the CA rotation. Until then, use a CA bundle with both CAs for clients and members.',
	severity: 'info',
	isHygiene: true,
	needs: ['certificates'],
	helps: ['statuses', 'memberLists'],
	*run({ certificates, ...about }) {
		if (certificates.length === 0) {
			yield { notApplicable: t('No endpoint uses TLS.') };
			return;
		}
		const shown = (yield* compared(certificates, 'certificates', about)).flatMap(reply =>
			reply.answer.chain.slice(0, 1).map(({ issuer }) => ({ issuer, name: reply.memberName ?? reply.endpoint })),
		);
		const issuers = [...Map.groupBy(shown, ({ issuer }) => issuer)];
		if (issuers.length > 1) {
			const each = issuers.map(([issuer, members]) =>
				t('"{0}" for {1}', issuer, members.map(({ name }) => name).join(', ')),
			);
			yield {
				message: t('Server certificates are issued by different CAs: {0}.', each.join('; ')),
				subject: { kind: 'cluster' },
				anchor: etcdFlagAnchor(['cert-file']),
			};
		}
	},
});
