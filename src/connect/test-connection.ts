import type { Access } from '../net/access.ts';
import { calls } from '../etcd/client/calls.ts';
import { describeCertificate } from '../net/certificates.ts';
import { assertEtcd, ownCertificatesOf } from '../etcd/client/front.ts';
import { MemberClient, type Budget } from '../etcd/client/member-client.ts';
import { ProbeError } from '../net/request-failure.ts';
import type { Connection } from '../etcd/connection/connection.ts';
import type { Stage, Status } from '../model/facts.ts';
import { t } from '../base/localize.ts';
import { accessOf, givenUrls, type Secrets } from './connect.ts';

export interface EndpointTest {
	readonly endpoint: string;
	/** The stage that failed, or `passed`. */
	readonly stage: Stage | 'passed';
	/** The response or the error. */
	readonly message: string;
	/** What to do about it; missing if the test passed. */
	readonly advice?: string;
	/** The certificate of the server, even if it was rejected. */
	readonly certificate?: string;
	/** The certificate is trusted, but not valid for the host name. */
	readonly isNameMismatch?: boolean;
	readonly tookMs: number;
}

export interface ConnectionTest {
	readonly endpoints: readonly EndpointTest[];
	/** The client certificate of this connection, if it has one. */
	readonly ownCertificate?: string;
}

/** Tests every given endpoint at once, stage by stage. Reads the status and one key, which need not exist. */
export async function testConnection(
	connection: Connection,
	secrets: Secrets,
	timeoutMs: number,
	signal: AbortSignal,
): Promise<ConnectionTest> {
	const access = await accessOf(connection, secrets);
	const budget = { timeoutMs, signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) };
	const urls = await givenUrls(connection, budget);
	const own = ownCertificatesOf(access).find(({ use }) => use === 'client');
	return {
		endpoints: await Promise.all(urls.map(url => testEndpoint(url, access, budget))),
		...(own && { ownCertificate: describeCertificate(own.certificate) }),
	};
}

async function testEndpoint(endpoint: string, access: Access, budget: Budget): Promise<EndpointTest> {
	const client = new MemberClient(endpoint, access, budget);
	const started = performance.now();
	try {
		const outcome = await testStages(client);
		const { chain: [leaf] = [], untrusted, nameMismatch } = client.handshake ?? {};
		return {
			endpoint,
			...outcome,
			...(leaf && { certificate: describeCertificate(leaf) }),
			isNameMismatch: !access.skipVerify && untrusted === undefined && nameMismatch !== undefined,
			tookMs: Math.round(performance.now() - started),
		};
	} finally {
		client.close();
	}
}

async function testStages(client: MemberClient): Promise<Pick<EndpointTest, 'stage' | 'message' | 'advice'>> {
	try {
		await assertEtcd(client);
		const status = await client.call(calls.status);
		await client.call(calls.read(true));
		return { stage: 'passed', message: greetingOf(status) };
	} catch (error) {
		if (error instanceof ProbeError) {
			const { stage, message } = error.silence;
			return { stage, message, advice: adviceOn(stage) };
		}
		throw error;
	}
}

function greetingOf({ version, memberId, leaderId, isLearner }: Status): string {
	const role = isLearner ? t('learner') : leaderId === memberId ? t('leader') : t('follower');
	return t('etcd {0}, member {1}, {2}', version, memberId, role);
}

export function stageInWords(stage: EndpointTest['stage']): string {
	return {
		passed: t('connected'),
		dns: t('DNS failed'),
		tcp: t('TCP failed'),
		tls: t('TLS failed'),
		protocol: t('not an etcd endpoint'),
		authentication: t('authentication failed'),
		permission: t('permission denied'),
		deadline: t('timed out'),
		etcd: t('etcd returned an error'),
	}[stage];
}

function adviceOn(stage: Stage): string {
	return {
		dns: t('Check the host name, and check that DNS on this machine can resolve it.'),
		tcp: t(
			'Check that etcd is running, that the port is its client port (default 2379), and that no firewall blocks the connection.',
		),
		tls: t('Compare the CA file, client certificate and server name of this connection with the certificate shown.'),
		protocol: t(
			'Use the etcd client URL, not the peer port 2380 or the metrics port 2381. Use https:// if the server uses TLS.',
		),
		authentication: t('Set an etcd user and password for this connection. To list the users, run etcdctl user list.'),
		permission: t(
			'Grant the user a role with read permission, preferably root. Checks without permission stay unknown.',
		),
		deadline: t(
			'Check whether the etcd process hangs or the network drops packets. You can increase the timeout in the settings.',
		),
		etcd: t('The connection works, but the member returned an error. Diagnose the cluster.'),
	}[stage];
}
