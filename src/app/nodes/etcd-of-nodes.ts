import { ExpectedError } from '../../base/errors.ts';
import { hostOf, isLoopback } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { askAll } from '../../etcd/client/ask.ts';
import { waitAtMost } from '../../base/node/wait.ts';
import { calls } from '../../etcd/client/calls.ts';
import { discoverByMemberList } from '../../etcd/client/discover.ts';
import { openStranger, ownCertificatesOf } from '../../etcd/client/front.ts';
import type { MemberClient, Budget } from '../../etcd/client/member-client.ts';
import { etcdProbes, handshakeOf } from '../../etcd/client/probes.ts';
import type { EtcdQuestions, SideClients } from '../../etcd/client/questions.ts';
import { componentIn } from '../../host/analysis/machine.ts';
import type { Endpoint, Member, Probes, Reply, TimedRead } from '../../model/facts.ts';
import { sameUrl } from '../../model/members.ts';
import { isAnswered } from '../../model/reply.ts';
import { asStranger, secureContextOf, type Access, type Dial } from '../../net/access.ts';
import { accessOf, clientsOf } from '../../connect/connect.ts';
import { hashLimitOf } from '../diagnose.ts';
import { type DiagnoseOptions } from '../diagnosis.ts';
import { metricsUrlsOfHost, openSideClients } from './ports-of-host.ts';
import { etcdOfHost, type EtcdOfHost } from './cluster-of-host.ts';
import { readCertificates, type OpenNode } from './open-node.ts';

/** The probes of one part of a cluster. */
export interface NodeProbes {
	readonly probes: Partial<Probes>;
	/** Why the other probes are missing, unless the API server does not respond. */
	readonly gap?: string | undefined;
	/** The member list of the first member that sends one; empty if none does. */
	listMembers?(): Promise<readonly Member[]>;
	close(): void;
}

interface Client extends OpenNode {
	readonly etcd: EtcdOfHost;
}

/** How long the URLs in the files are asked before those of the etcd pods. */
const headStartMs = 1000;

/** Asks all members, with the certificates of the nodes. Throws `ExpectedError` if no node has a way to etcd. */
export async function openEtcd(
	nodes: readonly OpenNode[],
	urlsOfPods: () => Promise<readonly string[]>,
	options: DiagnoseOptions,
	run: Pick<EtcdQuestions, 'budget' | 'runSignal' | 'startedAt' | 'sampleBy' | 'onChange'>,
): Promise<NodeProbes> {
	const { budget } = run;
	const { all, best, from, access, cert } = await accessOfNodes(nodes, budget.timeoutMs);
	const open = clientsOf(access, budget);
	const endpoints = await findEndpoints(best, all, urlsOfPods, open.clientOf, budget);
	const clients = endpoints.map(({ url }) => open.clientOf(url));
	const { windowMs, deep } = options;
	const hashLimitBytes = hashLimitOf(options.settings);
	const metricsUrlsOf = (url: string) =>
		best.etcd.own?.url === url && !best.remote ? metricsUrlsOfHost(best.state) : [];
	const opened: { close(): void }[] = [open];
	const sidesWithin = (limit: Budget) => openSides(all, endpoints, access, limit, opened);
	const close = (): void => opened.forEach(each => each.close());
	const questions = { endpoints, clients, access, windowMs, deep, hashLimitBytes, metricsUrlsOf, ...run };
	const listMembers = () =>
		Promise.any(clients.map(client => client.call(calls.memberList))).then(
			({ members }) => members,
			() => [],
		);
	if (!best.remote) {
		// A peer port logs a certificate of another CA as an error.
		const { peerFiles } = best.etcd;
		const asPeer = peerFiles && (await accessOf({ name: '', endpoints: [], ...peerFiles }, {}));
		const makeHere = (own: EtcdQuestions): ReturnType<typeof etcdProbes> => ({
			...etcdProbes({ ...own, sideClients: sidesWithin(own.budget) }, makeHere),
			...(asPeer && { peerConnections: etcdProbes({ ...own, access: asPeer }).peerConnections }),
		});
		return { probes: makeHere(questions), listMembers, close };
	}
	// Without the client certificate, TLS ends here, so that the certificates of the servers are visible.
	const stranger = asStranger(access);
	const withoutPath = (replies: readonly Reply<TimedRead>[]): Reply<TimedRead>[] =>
		replies.map(reply => {
			const pathMs = from(hostOf(reply.endpoint)).remote?.tunnel.roundTripMs ?? 0;
			return isAnswered(reply)
				? { ...reply, answer: { ...reply.answer, tookMs: Math.max(0, Math.round(reply.answer.tookMs - pathMs)) } }
				: reply;
		});
	const make = (own: EtcdQuestions): Partial<Probes> => {
		const {
			advertisedUrls: _urls,
			jsonGateways: _gateways,
			...probes
		} = etcdProbes({ ...own, sideClients: sidesWithin(own.budget) }, make);
		return {
			...probes,
			serializableReads: async signal => withoutPath(await probes.serializableReads(signal)),
			linearizableReads: async signal => withoutPath(await probes.linearizableReads(signal)),
			certificates: () => {
				const secure = endpoints.filter(({ url }) => url.startsWith('https:'));
				const strangers = secure.map(({ url }) => openStranger(url, access, own.budget));
				opened.push(...strangers);
				return askAll(strangers, handshakeOf);
			},
			peerConnections: etcdProbes({ ...own, access: stranger }).peerConnections,
			ownCertificates: async () => ownCertificatesOf({ ...stranger, ...(cert && { cert }) }),
		};
	};
	return { probes: make(questions), listMembers, close };
}

interface NodeAccess {
	readonly all: readonly Client[];
	readonly best: Client;
	/** The node from which a host is asked. */
	from(host: string): Client;
	readonly access: Access;
	readonly cert?: Buffer | undefined;
}

/** Throws `ExpectedError` if no node has a way to etcd. */
export async function accessOfNodes(nodes: readonly OpenNode[], timeoutMs: number): Promise<NodeAccess> {
	const all = nodes.flatMap(node => {
		const etcd = etcdOfHost(node.state);
		return etcd ? [{ ...node, etcd }] : [];
	});
	const [best] = all.toSorted((a, b) => rankOf(b) - rankOf(a));
	if (best === undefined) {
		throw new ExpectedError(t('No file that could be read on these hosts names an etcd.'));
	}
	const from = (host: string): Client =>
		all.find(({ etcd, state }) => etcd.isUsable && !/^127\.|^::1$/.test(host) && state.addresses.includes(host)) ??
		best;
	const { access, cert } = await loadAccess(best, from, timeoutMs);
	// Fails now if a file is unusable.
	secureContextOf(access);
	return { all, best, from, access, cert };
}

/** These ports listen on the loopback address, so each is asked from the host of its member. */
function openSides(
	all: readonly Client[],
	endpoints: readonly Endpoint[],
	access: Access,
	budget: Budget,
	opened: { close(): void }[],
): Map<string, SideClients> {
	const entries = all.flatMap(({ etcd: { own, files }, state, remote }) => {
		const endpoint = endpoints.find(({ url }) => own && sameUrl(url, own.url))?.url;
		const dial = remote?.tunnel.dialAs(files, budget.timeoutMs / 2);
		const sides =
			endpoint === undefined ? undefined : openSideClients(state, { ...access, ...(dial && { dial }) }, budget);
		opened.push(...(sides ? [sides.metrics, sides.pages] : []));
		return endpoint !== undefined && sides ? [[endpoint, sides] as const] : [];
	});
	return new Map(entries);
}

/** A node whose own etcd works has a working network and valid certificates. */
function rankOf({ etcd, state }: Client): number {
	const server = componentIn(state, 'k3s', 'rke2');
	const isReady = server?.unit?.active === 'active' && server.process?.isStopped === false;
	const works = isReady || componentIn(state, 'etcd')?.health?.outcome === 'ok';
	return 4 * Number(etcd.isUsable) + 2 * Number(state.isRoot) + Number(works);
}

async function loadAccess(
	{ etcd: { files }, remote }: Client,
	from: (host: string) => Client,
	timeoutMs: number,
): Promise<{ readonly access: Access; readonly cert?: Buffer | undefined }> {
	if (!remote) {
		return { access: await accessOf({ name: '', endpoints: [], ...files }, {}) };
	}
	const [ca, cert] = await Promise.all(
		[files.caFile, files.certFile].map(path => readCertificates(remote.shell, path, timeoutMs)),
	);
	// Each member is asked from its own host if possible, which spreads the sessions.
	const dial: Dial = (host, ...rest) => {
		const client = from(host);
		return (client.remote ?? remote).tunnel.dialAs(client.etcd.files, timeoutMs / 2)(host, ...rest);
	};
	return { access: { ...(ca && { ca }), dial, isTlsRemote: true }, cert };
}

/** The member list of any member that responds. The files of the first node of kubeadm name no other member, but its pods do. */
async function findEndpoints(
	best: Client,
	all: readonly Client[],
	urlsOfPods: () => Promise<readonly string[]>,
	clientOf: (url: string) => MemberClient,
	budget: Budget,
): Promise<Endpoint[]> {
	const fitsBest = (client: Client, url: string) => client === best || !isLoopback(url);
	const own = all.flatMap(client =>
		client.etcd.own && fitsBest(client, client.etcd.own.url) ? [client.etcd.own] : [],
	);
	const stored = all.flatMap(({ state }) => state.rancher?.members ?? []);
	const storedNameOf = (url: string) =>
		stored.find(({ clientUrls }) => clientUrls.some(each => sameUrl(each, url)))?.name;
	// A member's own host knows its present URL.
	const isOutdated = (url: string) => own.some(({ name }) => name !== undefined && name === storedNameOf(url));
	const others = all.flatMap(client => client.etcd.others.filter(url => fitsBest(client, url) && !isOutdated(url)));
	const given = distinct([...own.map(({ url }) => url), ...others]);
	const answered = Promise.any(given.map(url => clientOf(url).call(calls.memberList))).then(
		() => true,
		() => false,
	);
	const isAnyUp = await waitAtMost(answered, Math.min(headStartMs, budget.timeoutMs / 4), budget.signal);
	const pods = isAnyUp ? Promise.resolve([]) : urlsOfPods();
	const late = answered.then(isUp => (isUp ? [] : pods));
	const more = (await waitAtMost(Promise.race([pods, late]), budget.timeoutMs / 3, budget.signal)) ?? [];
	const found = await discoverByMemberList(distinct([...given, ...more]), clientOf, budget);
	// A member that has left the list, or formed a cluster of its own, is still asked.
	const unlisted = own.filter(({ url }) => !isLoopback(url) && !found.some(each => sameUrl(each.url, url)));
	return [...found, ...unlisted].map(({ url }): Endpoint => {
		const memberName = own.find(each => sameUrl(each.url, url))?.name ?? storedNameOf(url);
		return { url, source: 'discovered', ...(memberName !== undefined && { memberName }) };
	});
}

function distinct(urls: readonly string[]): string[] {
	return urls.filter((url, index) => urls.findIndex(other => sameUrl(other, url)) === index);
}
