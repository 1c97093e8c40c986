import { hostname } from 'node:os';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { isNodeHere } from '../host/node/read-state.ts';
import { KubeconfigFiles, kubeconfigPaths, notesOnTilde } from '../kubernetes/client/kubeconfig/kubeconfig-files.ts';
import type { HostState } from '../model/host.ts';
import { connectionOf, type EnterFlags } from './connection-of.ts';
import { variableOf } from './etcdctl-flags.ts';
import type { Flags } from './flags.ts';
import { notify } from './print.ts';
import { terminalHost } from './terminal.ts';

/** The option that a command without a source stands for: this machine if it is a node, otherwise kubectl's current context. */
export async function defaultFlags(
	needsContext: boolean,
	timeout: number,
): Promise<Pick<Flags, 'local' | 'context' | 'kubeconfig'>> {
	if (!needsContext && (await isNodeHere())) {
		notify(t('Diagnosing this machine ({0}) and its cluster.', hostname()));
		return { local: true };
	}
	const found = await new KubeconfigFiles().read(kubeconfigPaths(process.env));
	const [context] = found.flatMap(each => ('problem' in each ? [] : (each.currentContext ?? [])));
	if (context !== undefined) {
		notify(t("Diagnosing kubectl's current context, {0}.", context));
		return { context };
	}
	const { kubeconfig } = await withKubeconfigOfNode<KubeconfigFlags>({ timeout });
	if (kubeconfig !== undefined) {
		return { kubeconfig };
	}
	const [problem] = [...found.flatMap(each => ('problem' in each ? [each.problem] : [])), ...notesOnTilde(process.env)];
	throw new ExpectedError(
		problem ??
			t(
				'No source specified: this machine is not a node, and kubectl has no current context. Use --ssh HOST…, --kubeconfig FILE, --endpoints A,B,C or --connection NAME for a cluster, or --replay FILE, --import FILE or --backup PATH for saved data.',
			),
	);
}

const ownCluster = () => import('./node/own-cluster.ts');

/** Undefined if this machine is not a node. */
async function onThisNode<T>(
	timeoutMs: number,
	work: (state: HostState, signal: AbortSignal) => Promise<T>,
): Promise<T | undefined> {
	if (!(await isNodeHere())) {
		return undefined;
	}
	const { readLocalNode } = await import('../app/nodes/open-node.ts');
	const host = terminalHost();
	try {
		host.progress(0, 1, t('Reading the hosts'));
		const { node } = await readLocalNode(timeoutMs, host.signal);
		const result = node && (await work(node.state, host.signal));
		host.signal.throwIfAborted();
		return result;
	} finally {
		host.done();
	}
}

/**
 * Adds the options that lead to the etcd of this node, and says so. As options, they also appear in the command that resumes a
 * plan, which may have stopped this member. Credentials that the user gave stay.
 */
export async function withEtcdOfNode<F extends EnterFlags>(flags: F): Promise<F> {
	const found = await onThisNode(flags.timeout, async (state, signal): Promise<F> => {
		const { demandOwnEtcd, findMemberUrls, installationOfEtcd } = await ownCluster();
		const hasCertificate = (flags.cert ?? flags.key) !== undefined;
		const { own, others, files } = await demandOwnEtcd(state, hasCertificate);
		const withFiles = {
			...flags,
			...(flags.cacert === undefined && files.caFile !== undefined && { cacert: files.caFile }),
			...(!hasCertificate && files.certFile !== undefined && { cert: files.certFile, key: files.keyFile }),
		};
		const { connection, secrets } = await connectionOf({
			...withFiles,
			endpoints: [...(own ? [own.url] : []), ...others].join(),
		});
		const urls = await findMemberUrls(state, connection, secrets, { timeoutMs: flags.timeout, signal });
		notify(t('Using the etcd cluster of this machine ({0}): {1}', state.hostname, urls.join(', ')));
		// The password is asked for only once.
		const password = secrets.password !== undefined && { user: connection.user, password: secrets.password };
		return { ...withFiles, ...password, endpoints: urls.join(), installation: installationOfEtcd(state) };
	});
	const variables = flags.fromVariables?.filter(option => option !== 'password') ?? [];
	if (found && variables.length > 0) {
		notify(t('Using {0} from the environment.', variables.map(variableOf).join(', ')));
	}
	return found ?? flags;
}

type KubeconfigFlags = Pick<Flags, 'kubeconfig' | 'timeout'>;

/** Adds the kubeconfig of this node if kubectl has none, and says so. */
export async function withKubeconfigOfNode<F extends KubeconfigFlags>(flags: F): Promise<F> {
	if (flags.kubeconfig !== undefined || process.env['KUBECONFIG']) {
		return flags;
	}
	if ((await new KubeconfigFiles().read(kubeconfigPaths(process.env))).length > 0) {
		return flags;
	}
	const found = await onThisNode(flags.timeout, async state => {
		const kubeconfig = (await ownCluster()).demandOwnKubeconfig(state);
		notify(t('Using the cluster of this machine ({0}): {1}', state.hostname, kubeconfig));
		return { ...flags, kubeconfig };
	});
	return found ?? flags;
}
