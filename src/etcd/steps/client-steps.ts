import { t } from '../../base/localize.ts';
import { manual, onHost, type ManualStep } from '../../model/action.ts';
import type { From } from '../../model/facts.ts';
import { stepMember } from '../analysis/votes.ts';
import { hostOf } from './steps.ts';

/** The metrics of etcd do not say which client sent a request. */
export function findClient(from: From): ManualStep {
	const member = stepMember(from);
	const port = URL.parse(from.endpoint)?.port || '2379';
	return manual(t('Find the client among the connections to {0}, by their number and their bytes.', member.name), {
		host: hostOf(member),
		calls: [onHost('ss', '-tin', 'state', 'established', 'sport', '=', `:${port}`)],
	});
}
