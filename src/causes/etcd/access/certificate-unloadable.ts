import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { manualCause } from '../../../engine/cause.ts';
import { manual } from '../../../model/action.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import { listUnloadable } from '../../../etcd/analysis/links/tls-settings.ts';
import { findingsAbout, nameOf } from '../../../etcd/analysis/names.ts';
import { isOfAny } from '../../../etcd/analysis/peer-reach.ts';
import { outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { stepMember } from '../../../etcd/analysis/votes.ts';

/**
 * A certificate or key of a running member was replaced, and etcd cannot use it: the two do not match, or a file is missing or not
 * readable. Open connections still work, but new ones fail.
 */
export default manualCause({
	id: 'etcd/certificate-unloadable',
	title: 'Member cannot load its certificate or key',
	needs: ['statuses'],
	uses: ['peerConnections'],
	explains: [...outageSymptoms, 'etcd/tls-refused'],
	*find({ statuses, peerConnections = [] }, findings) {
		const [clients, peers] = [listUnloadable(statuses), listUnloadable(peerConnections)];
		const ports = [...clients, ...peers];
		const replies = [...clients, ...peers.filter(peer => !isOfAny(peer, clients))];
		const [first] = replies;
		if (!first) {
			return;
		}
		const names = namesOf(replies.map(nameOf));
		const flags = [
			...(clients.length > 0 ? ['cert-file', 'key-file'] : []),
			...(peers.length > 0 ? ['peer-cert-file', 'peer-key-file'] : []),
		];
		const replaceFiles = flags.map(flag => `--${flag}`);
		const text = t(
			'On {0}, check the files in {1}: each key must belong to its certificate, and the user of etcd must be able to read them. The log of etcd has the error. etcd loads corrected files without a restart.',
			names,
			replaceFiles.join(', '),
		);
		const warning = t('Do not restart etcd before that: it does not start with these files.');
		yield {
			because: t('etcd on {0} cannot load its certificate or key', names),
			evidence: [
				t('TLS handshake with {0}: {1}', namesOf(ports.map(({ endpoint }) => endpoint)), first.silence.message),
			],
			action: [manual(text, { members: replies.map(stepMember), replaceFiles, warning })],
			// The member is lost with its next restart, or when its open connections end.
			isUrgent: true,
			impact: clients.length === statuses.length ? 'workloads' : 'redundancy',
			anchor: etcdFlagAnchor(flags, first),
			reliesOn: { oneLife: replies },
			explains: findingsAbout(findings, ports),
		};
	},
});
