import { t } from '../base/localize.ts';
import { commandOf, type CommandWriter } from '../engine/commands.ts';
import type { Connection } from '../etcd/connection/connection.ts';
import { preparePlans, prepareRemedy } from '../etcd/steps/before-plans.ts';
import { stampOf } from '../etcd/steps/steps.ts';
import { etcdPodsIn, findDataDir, type EtcdPod } from '../kubernetes/analysis/etcd/etcd-pods.ts';
import type { Call, Step, Word } from '../model/action.ts';
import type { Facts, Reply } from '../model/facts.ts';
import { clusterIdOf, sameUrl } from '../model/members.ts';
import { answersOf, failedReplies } from '../model/reply.ts';
import { expandAction } from '../procedures/expand-action.ts';
import { installationOf } from '../procedures/find-installation.ts';
import { localOf, type Installation } from '../procedures/installation.ts';
import { withLead } from '../procedures/intent.ts';
import { crictlOf } from '../procedures/target.ts';
import { findDoubt } from '../procedures/vendor.ts';
import { nameMembers } from './name-members.ts';
import { nameSubject } from './name-subject.ts';
import { nameVariables } from './nodes/flag-variables.ts';
import { resolveDiagnoses } from './nodes/host-diagnoses.ts';
import { placeOfCommands, type CommandHost, type CommandPlace } from './nodes/place-of-commands.ts';
import { siteOf } from './nodes/step-sites.ts';
import { writerInSet } from './stateful-set/set-advice.ts';
import { inLocalNode } from '../procedures/local-nodes.ts';

/** How the user reached the cluster: paths and names, never a secret. Recordings do not contain it. */
export interface CommandAccess {
	readonly etcd?:
		Pick<Connection, 'caFile' | 'certFile' | 'keyFile' | 'serverName' | 'skipVerify' | 'user'> | undefined;
	readonly kubernetes?: Connection['through'];
	/** The host in the URL of an API server that could not be queried. */
	readonly apiServer?: string;
	/** Name of the saved connection that the command line used. */
	readonly connection?: string | undefined;
	readonly passwordFile?: string | undefined;
	readonly passphraseFile?: string | undefined;
	readonly hostsFile?: string | undefined;
	readonly sshConfig?: string | undefined;
	readonly sudoPasswordFile?: string | undefined;
	/** The user gave a token as an option, which commands must not contain. */
	readonly needsToken?: boolean;
	/** Names of the ETCDCTL variables in the user's shell. */
	readonly variables?: readonly string[];
}

type Flags = Readonly<Record<string, string | boolean | undefined>>;

/** Writes commands that connect as the diagnosis did. If the cluster has etcd pods, etcdctl runs in one of them. */
export function commandWriter(facts: Partial<Facts>, access: CommandAccess = {}): CommandWriter {
	const adapt = (steps: readonly Step[]): readonly Step[] => {
		const expand = (installation?: Installation) =>
			expandAction(
				steps,
				step => ({ ...siteOf(step, facts), ...(installation && { installation }) }),
				stampOf(facts.now ?? 0),
			);
		const resolved = resolveDiagnoses(expand(), facts, access.apiServer).map(step =>
			nameVariables({ ...step, text: nameMembers(step.text, facts) }, facts),
		);
		return withLead(findDoubt(installationOf(facts), expand), preparePlans(resolved, facts));
	};
	const set = facts.etcdAccess?.statefulSet;
	if (set) {
		return { ...writerInSet(connectionWriter(facts, access), set, facts, userFor(facts, access.etcd?.user)), adapt };
	}
	// Commands keep the connection of the user if the diagnosis went on by itself.
	const place = placeOfCommands((facts.hosts ?? []).filter(host => !('isFollowUp' in host)));
	const writer = place ? nodeWriter(facts, place, access) : connectionWriter(facts, access);
	return {
		...writer,
		quorum: call => (call.args[0] === 'certs' ? onHosts(call, access) : writer.quorum(call)),
		adapt,
		prepareRemedy(finding) {
			const { remedy, subject } = finding;
			const prepared = prepareRemedy(remedy, subject.kind === 'member' ? subject.id : undefined, facts);
			return nameSubject(nameMembers(prepared, facts), finding, writer.kubectl);
		},
	};
}

/** A plan that needs only the hosts, which follow `--ssh`. A hosts file replaces them, because it has their logins. */
function onHosts({ args }: Call, { hostsFile, sshConfig, sudoPasswordFile }: CommandAccess): string {
	const own = hostsFile !== undefined && args.includes('--ssh') ? args.slice(0, args.indexOf('--ssh')) : args;
	const login = { hosts: hostsFile, 'ssh-config': sshConfig, 'sudo-password-file': sudoPasswordFile };
	return commandOf(['quorum', ...own, ...wordsOf({ ...login, unlock: true })]);
}

/** Commands for a node, with its certificates. Plans need Quorum, which is not installed on a remote node. */
function nodeWriter(facts: Partial<Facts>, place: CommandPlace, { variables = [] }: CommandAccess): CommandWriter {
	const { pods: _pods, ...withoutPods } = facts;
	const at = ({ files, remote }: CommandHost) =>
		connectionWriter(withoutPods, { etcd: files, variables: remote === undefined ? variables : [] });
	const { best, admin } = place;
	return {
		kubectl: admin && { flags: wordsOf({ kubeconfig: admin.file }), host: admin.remote },
		quorum: call => (best.remote === undefined ? at(best).quorum(call) : undefined),
		etcdctl(call, isStopping) {
			const host = place.hostFor(call.endpoints?.[0]);
			if (host.pod === undefined) {
				return { ...at(host).etcdctl(call, isStopping), host: host.remote };
			}
			// A node of kubeadm has etcdctl only in the container.
			const running = etcdPodsIn(facts.pods?.objects ?? []).find(({ clientUrl }) =>
				sameUrl(clientUrl, call.endpoints?.[0] ?? ''),
			);
			const hasApiServer = !isStopping && answersOf(facts.linearizableReads ?? []).length > 0;
			if (running && hasApiServer && place.admin) {
				return { ...inPod(call, running, { file: place.admin.file }, facts), host: place.admin.remote };
			}
			// If etcd does not run on this host, the command runs where the member is.
			const elsewhere = host.isRunning ? undefined : (running?.node ?? URL.parse(call.endpoints?.[0] ?? '')?.hostname);
			return { ...inPod(call, host.pod, undefined, facts), host: elsewhere ?? host.remote };
		},
	};
}

function connectionWriter(facts: Partial<Facts>, access: CommandAccess): CommandWriter {
	const pods = etcdPodsIn(facts.pods?.objects ?? []);
	const { caFile, certFile, keyFile, serverName, skipVerify, user: ownUser } = access.etcd ?? {};
	const [firstPod] = pods;
	const user = userFor(facts, ownUser);
	const tls = { cacert: caFile, cert: certFile, key: keyFile, 'insecure-skip-tls-verify': skipVerify };
	const isSecure = (facts.statuses ?? []).some(({ endpoint }) => endpoint.startsWith('https:'));
	return {
		kubectl: { flags: wordsOf({ kubeconfig: access.kubernetes?.file, context: access.kubernetes?.context }) },
		preparation:
			isSecure && !access.etcd && !firstPod
				? t('Export ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY with the paths of the CA and a client certificate.')
				: access.needsToken
					? t('Export ETCDCTL_AUTH_JWT_TOKEN with your token.')
					: undefined,
		quorum({ args, endpoints = [] }) {
			// A plan reaches etcd pods by a port-forward, with certificates on this machine, or else by etcdctl in them.
			const through = firstPod && access.kubernetes;
			const usesExec = through !== undefined && !access.etcd && canPlanInPods(args, facts);
			if (endpoints.length === 0 || (firstPod && !(through && access.etcd) && !usesExec)) {
				return undefined;
			}
			const flags = {
				endpoints: through || access.connection !== undefined ? undefined : endpoints.join(','),
				connection: access.connection,
				kubeconfig: through?.file,
				context: through?.context,
				route: usesExec ? 'exec' : undefined,
				...tls,
				'server-name': serverName,
				'passphrase-file': access.passphraseFile,
				user: usesExec || isInVariable(user, access) ? undefined : user,
				'password-file': user === ownUser ? access.passwordFile : undefined,
				// The same address can lead to another cluster, for example where a recording is replayed.
				// A pasted table has no ID, and gets 0.
				cluster: clusterIdOf({ statuses: facts.statuses ?? [] }).replace(/^0$/, '') || undefined,
				unlock: true,
			};
			return commandOf(['quorum', ...args, ...wordsOf(flags)]);
		},
		etcdctl(call, isStopping) {
			const [endpoint] = call.endpoints ?? [];
			if (firstPod) {
				const pod = pods.find(({ clientUrl }) => sameUrl(clientUrl, endpoint ?? '')) ?? firstPod;
				// kubectl needs an API server, and thus etcd.
				const hasApiServer = !isStopping && answersOf(facts.linearizableReads ?? []).length > 0;
				return inPod(call, pod, hasApiServer ? access.kubernetes : undefined, facts);
			}
			const flags = {
				// etcdctl has no flag for the server name.
				endpoints: serverName === undefined ? endpoint : (advertisedUrl(endpoint, facts) ?? endpoint),
				...tls,
				user: isInVariable(user, access) ? undefined : user,
			};
			return { command: commandOf(etcdctlWords(call, flags, access.variables ?? [], '')) };
		},
	};
}

/** Without a command, the options are for any plan. The operator of OpenShift maintains its etcd itself. */
function canPlanInPods([command = 'defrag']: Call['args'], facts: Partial<Facts>): boolean {
	return (
		['alarm', 'compact', 'defrag', 'move-leader', 'snapshot'].some(each => each === command) &&
		facts.etcdAccess?.distribution !== 'openshift' &&
		// The way to the pods is an API server, which needs etcd.
		answersOf(facts.linearizableReads ?? []).length > 0
	);
}

/** Maintenance needs the role root. etcd also demands it for hashes, so a user who got one has it. */
function userFor(
	{ hashes = [], statuses = [], authentication = [] }: Partial<Facts>,
	own?: string,
): string | undefined {
	if (own !== undefined) {
		return answersOf(hashes).length > 0 ? own : 'root';
	}
	const isDenied = failedReplies<unknown>([...hashes, ...statuses] as Reply<unknown>[]).some(
		({ silence }) => silence.stage === 'permission' || silence.stage === 'authentication',
	);
	return isDenied || (answersOf(hashes).length === 0 && answersOf(authentication).some(({ answer }) => answer.enabled))
		? 'root'
		: undefined;
}

/** The variable can contain the password, which a flag would hide. */
function isInVariable(user: string | undefined, { etcd, variables = [] }: CommandAccess): boolean {
	return user === etcd?.user && variables.includes('ETCDCTL_USER');
}

function advertisedUrl(endpoint: string | undefined, { statuses = [], memberLists = [] }: Partial<Facts>) {
	const id = statuses.find(reply => reply.endpoint === endpoint)?.memberId;
	return answersOf(memberLists)
		.flatMap(({ answer }) => answer.members)
		.find(member => member.id === id)?.clientUrls[0];
}

function wordsOf(flags: Flags): string[] {
	return Object.entries(flags).flatMap(([name, value]) => {
		if (typeof value === 'string') {
			return [`--${name}=${value}`];
		}
		return value ? [`--${name}`] : [];
	});
}

/** etcdctl exits if a flag and its variable are both set, and prefers SRV records to the given endpoint. */
function etcdctlWords({ args, output }: Call, flags: Flags, variables: readonly string[], folder: string): Word[] {
	const inArgs = args.flatMap(word => (typeof word === 'string' ? (/^--([\w-]+)/.exec(word)?.[1] ?? []) : []));
	const unset = [
		...Object.keys(flags).filter(name => flags[name]),
		...inArgs,
		...(flags['endpoints'] ? ['discovery-srv'] : []),
	]
		.map(name => `ETCDCTL_${name.toUpperCase().replaceAll('-', '_')}`)
		.filter(name => variables.includes(name));
	const words: Word[] = unset.length > 0 ? ['env', ...unset.flatMap(name => ['-u', name])] : [];
	words.push('etcdctl', ...wordsOf(flags), ...args);
	if (output !== undefined) {
		words.push(folder + output);
	}
	return words;
}

function inPod(
	call: Call,
	{ namespace, name, container, node, certificates, flags, clientUrl }: EtcdPod,
	kubernetes: CommandAccess['kubernetes'],
	facts: Partial<Facts>,
): ReturnType<CommandWriter['etcdctl']> {
	const tls = { cacert: certificates?.ca, cert: certificates?.cert, key: certificates?.key };
	// OpenShift has a container for etcdctl, whose variables contain the endpoints and certificates.
	const isPrepared = container === 'etcdctl';
	// A file in the data directory is also on the node.
	const folder = `${findDataDir({ namespace, flags })}/`;
	const endpoints = call.endpoints?.[0] ?? clientUrl;
	const inner = commandOf(
		isPrepared
			? etcdctlWords(call, { endpoints }, ['ETCDCTL_ENDPOINTS'], folder)
			: etcdctlWords(call, { endpoints, ...tls }, [], folder),
	);
	if (kubernetes === undefined) {
		const installation = installationOf(facts);
		const crictl = installation.kind === 'rancher' ? crictlOf(installation) : ['crictl'];
		const find = commandOf([...crictl, 'ps', '--quiet', `--name=^${container}$`]);
		const command = `${commandOf(crictl)} exec "$(${find})" ${inner}`;
		const local = localOf(installation);
		const wrapped = local && inLocalNode(local, node, ['sh', '-c', command]);
		return wrapped ? { command: commandOf(wrapped.args) } : { command, host: node };
	}
	const choice = wordsOf({ kubeconfig: kubernetes.file, context: kubernetes.context });
	const exec = ['kubectl', ...choice, `--namespace=${namespace}`, 'exec', name, `--container=${container}`, '--'];
	return { command: `${commandOf(exec)} ${inner}` };
}
