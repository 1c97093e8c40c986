import { configCheck } from '../../analysis/config-check.ts';
import {
	fieldAt,
	isSet,
	itemSites,
	problemAt,
	scalarOf,
	sitesAt,
	textsAt,
	type Site,
} from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';

const form = /^[a-z0-9]{6}\.[a-z0-9]{16}$/;
const group = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/;

/** Nodes use these tokens to join. kubeadm rejects an invalid one, on the first node or when a node joins. */
export default configCheck({
	id: 'config/bootstrap-token-invalid',
	title: 'Bootstrap token is invalid',
	remedy: 'Correct the value.',
	severity: 'error',
	kinds: ['kubeadm/InitConfiguration', 'kubeadm/JoinConfiguration'],
	*each(root) {
		const tokens = ['bootstrapTokens.*.token', 'discovery.tlsBootstrapToken', 'discovery.bootstrapToken.token'];
		for (const site of textsAt(root, ...tokens)) {
			if (!form.test(site.text)) {
				yield describeInvalid(site);
			}
		}
		// A missing token is generated on the first node; an empty one in the file is rejected.
		for (const site of sitesAt(root, ['bootstrapTokens', '*', 'token'])) {
			if (scalarOf(site)?.text === '') {
				yield describeInvalid(site);
			}
		}
		for (const token of sitesAt(root, ['bootstrapTokens', '*'])) {
			yield* judge(token);
		}
	},
});

function describeInvalid(token: Site): Outcome {
	return problemAt(token, t('This is not a valid bootstrap token.'), {
		remedy: t('Use 6 characters, a dot and 16 more characters, all lowercase letters or digits.'),
	});
}

function* judge(token: Site): Generator<Outcome> {
	const usages = fieldAt(token, 'usages');
	const groups = fieldAt(token, 'groups');
	for (const site of usages ? textsAt(usages, '*') : []) {
		if (!['signing', 'authentication'].includes(site.text)) {
			yield problemAt(site, t('"{0}" is not a valid token usage. Use signing or authentication.', site.text));
		}
	}
	for (const site of groups ? textsAt(groups, '*') : []) {
		if (!group.test(site.text)) {
			yield problemAt(site, t('A token group must start with "system:bootstrappers:" and be lowercase.'));
		}
	}
	const uses = usages ? itemSites(usages) : [];
	// An invalid usage has its own finding, and can be meant as this one.
	const isForLogin = uses.some(use => scalarOf(use)?.text !== 'signing');
	// Without groups, the default is the group of nodes, which also needs this usage.
	if (usages && uses.length > 0 && !isForLogin) {
		const site = groups && isSet(groups) ? groups : usages;
		yield problemAt(site, t('Groups require the usage "authentication".'), {
			part: 'key',
			remedy: t('Add it to "usages".'),
		});
	}
	const ttl = fieldAt(token, 'ttl');
	const expires = fieldAt(token, 'expires');
	if (ttl && isSet(ttl) && isSet(expires)) {
		yield problemAt(ttl, t('"ttl" and "expires" cannot be used together.'), {
			part: 'key',
			remedy: t('Set only "ttl".'),
		});
	} else if (expires && isSet(expires)) {
		const message = t('kubeadm sets a "ttl" for every token in a file, and then rejects "expires".');
		yield problemAt(expires, message, { part: 'key', remedy: t('Set only "ttl".') });
	}
}
