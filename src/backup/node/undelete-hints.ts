import { t } from '../../base/localize.ts';
import { listOf } from '../left-out.ts';
import { builtInObjects, type Deletions } from './undelete.ts';

/** What else the user may be looking for, as sentences with the options of `undelete`. */
export function hintsOf({ found, wanted, backup, cluster }: Deletions): string[] {
	const { namespace, name, at } = wanted;
	const hints = backup.damages.map(({ file, message }) =>
		t('Objects may be missing: {0} is damaged. {1}', file, message),
	);
	const alone = found.filter(({ isAlone, reason, existsAgain }) => isAlone && !reason && !existsAgain);
	if (name === undefined && alone.length > 1) {
		hints.push(
			t(
				'Not known to be part of one deletion, and possibly deleted on purpose: {0}. To leave one out, use --exclude.',
				listOf(alone.map(({ label }) => label)),
			),
		);
	}
	if (name !== undefined && found.some(({ parts }) => parts.builtIn?.kind === 'CustomResourceDefinition')) {
		hints.push(t('This is the definition without its objects. For these, run the command without KIND and NAME.'));
	}
	const earlier = found.filter(({ reason, isCompacted }) => reason === 'deleted-earlier' && !isCompacted);
	if (earlier.length > 0) {
		hints.push(t('To restore an object that was left out, name it. For all objects of an earlier moment, use --at.'));
	}
	if (found.some(({ candidate, label }) => !candidate && label.startsWith('Secret/'))) {
		hints.push(
			t(
				'Encrypted objects need --encryption-provider-config. Without its Secrets, an operator can generate new passwords.',
			),
		);
	}
	const own = found.find(({ parts }) => parts.builtIn?.kind === 'Namespace');
	if (own && name !== undefined) {
		hints.push(t('This is the namespace without its objects. For these, use --namespace {0}.', name));
	}
	const exists = builtInObjects(cluster, 'namespaces').some(({ metadata }) => metadata.name === namespace);
	if (namespace !== undefined && exists && !own && at === undefined) {
		hints.push(
			t(
				'The namespace {0} exists at the end of the backup. If it was deleted later, use --at {1}.',
				namespace,
				cluster.revision,
			),
		);
	}
	return hints;
}
