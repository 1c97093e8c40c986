import type { Secrets } from '../../connect/connect.ts';
import { splitWords } from '../../base/shell/shell-words.ts';
import { endpointProblem, normalizeEndpoint } from '../../etcd/connection/connection.ts';
import { t } from '../../base/localize.ts';
import { emptyDraft, splitEndpoints, type Draft } from './draft.ts';
import { goBoolean } from '../../base/formats/go-values.ts';

/** Flags of etcdctl, also as variables such as `ETCDCTL_CACERT`. */
const option =
	/^(?:--|ETCDCTL_)(endpoints|cacert|cert|key|user|password|discovery[-_]srv|insecure[-_]skip[-_]tls[-_]verify)(?:=([^]*))?$/i;

/**
 * Reads client URLs, or an etcdctl command with its flags or variables; returns a sentence if there is no endpoint. An
 * endpoint without a scheme gets `https`.
 */
export function draftFrom(text: string): Draft | string {
	const words = splitWords(text).map(word => word.text);
	const given = new Map(
		words.flatMap((word, index): [string, string][] => {
			const [, name, value] = option.exec(word) ?? [];
			const isSwitch = name?.startsWith('insecure');
			return name === undefined
				? []
				: [[name.toLowerCase().replaceAll('_', '-'), value ?? (isSwitch ? 'true' : (words[index + 1] ?? ''))]];
		}),
	);
	const discoverySrv = given.get('discovery-srv');
	const isCommand = given.size > 0 || words.some(word => /etcdctl$/.test(word));
	const endpoints = splitEndpoints(
		isCommand ? (given.get('endpoints') ?? (discoverySrv ? '' : '127.0.0.1:2379')) : text,
	);
	const problem = endpoints.map(endpointProblem).find(each => each !== undefined);
	if (problem !== undefined || (endpoints.length === 0 && !discoverySrv)) {
		return problem ?? t('Enter at least one endpoint.');
	}
	const [caFile, certFile, keyFile] = ['cacert', 'cert', 'key'].map(name => given.get(name));
	const [user, ownPassword] = given.get('user')?.split(/:(.*)/s) ?? [];
	const password = given.get('password') ?? ownPassword;
	const secrets: Secrets = password === undefined ? {} : { password };
	return {
		...emptyDraft,
		typedEndpoints: endpoints,
		hasUser: user !== undefined,
		secrets,
		connection: {
			...emptyDraft.connection,
			endpoints: endpoints.map(each => normalizeEndpoint(each, true)),
			...(discoverySrv && { discoverySrv }),
			...(caFile && { caFile }),
			...(certFile && { certFile }),
			...(keyFile && { keyFile }),
			...(user && { user }),
			...(goBoolean(given.get('insecure-skip-tls-verify')) && { skipVerify: true }),
		},
	};
}
