import type { Explanation } from '../../../model/cause.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { namesOf } from '../../../base/name-list.ts';
import { manualCause } from '../../../engine/cause.ts';
import { answersOf, failedReplies, type FailedReply } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import { manual, onHost, type ManualStep } from '../../../model/action.ts';

/**
 * Members reject the password or the TLS handshake, or do not respond like etcd. If all do, nothing is known about the
 * cluster. If one does, its settings differ from the others.
 */
export default manualCause({
	id: 'etcd/access-refused',
	title: 'etcd rejects the connection',
	needs: ['linearizableReads'],
	uses: ['hosts'],
	explains: [
		'etcd/tls-refused',
		'etcd/authentication-required',
		'etcd/certificate-names-mismatch',
		'etcd/certificate-expires',
		'etcd/certificate-issuers-differ',
		'etcd/not-etcd',
		'etcd/permission-denied',
	],
	isFallback: true,
	*find({ linearizableReads, hosts = [] }, findings) {
		const refused = failedReplies(linearizableReads).filter(({ silence }) =>
			['tls', 'protocol', 'authentication'].includes(silence.stage),
		);
		const [first] = refused;
		const explains = findingsAbout(findings, refused);
		const own = explains.find(({ severity }) => severity === 'error') ?? explains[0];
		if (first && own) {
			const needsLogin = refused.every(({ silence }) => silence.stage === 'authentication');
			const isAll = needsLogin
				? answersOf(linearizableReads).length === 0
				: refused.length === linearizableReads.length;
			// A diagnosis of hosts has only their certificates.
			if (needsLogin && hosts.some(host => 'state' in host && !host.isFollowUp && !host.state.isSaved)) {
				yield { ...askForLogin(refused), explains };
				return;
			}
			const names = namesOf(refused.map(nameOf));
			const isTls = first.silence.stage === 'tls';
			yield {
				because: isAll
					? first.silence.stage === 'authentication'
						? t('etcd requires a valid user and password')
						: isTls
							? t('the TLS handshake fails')
							: t('the endpoints do not respond like etcd')
					: isTls
						? t('the TLS handshake with {0} fails', names)
						: t('{0} does not respond like the other members', names),
				evidence: [
					first.silence.message,
					...(isAll || !isTls ? [] : [t('The other members accept the same certificates.')]),
				],
				action: [
					manual(
						isAll || !isTls
							? own.remedy
							: t('Compare --cert-file and --trusted-ca-file of {0} with those of the other members.', names),
					),
				],
				// A process that ends or starts also breaks off a handshake.
				reliesOn: { oneLife: refused.filter(({ silence }) => silence.stage !== 'authentication') },
				impact: 'load',
				...(own.anchor && { anchor: own.anchor }),
				explains,
			};
		}
	},
});

/** Nothing is wrong with a cluster that asks for a password. */
function askForLogin(refused: readonly FailedReply[]): Explanation<ManualStep> {
	const endpoints = refused.map(({ endpoint }) => endpoint).join(',');
	const text = t('Diagnose the endpoints with a user that can read. If they use TLS, add --cacert, --cert and --key.');
	return {
		because: t('etcd requires a valid user and password'),
		evidence: refused.slice(0, 1).map(({ silence }) => silence.message),
		action: [
			manual(text, { calls: [onHost('quorum', 'diagnose', '--endpoints', endpoints, '--user', { variable: 'NAME' })] }),
		],
		impact: 'load',
		urgentIf: t('clients fail'),
	};
}
