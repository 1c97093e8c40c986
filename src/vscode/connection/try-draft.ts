import { window } from 'vscode';
import { findScheme } from '../../connect/find-scheme.ts';
import { testConnection, type EndpointTest } from '../../connect/test-connection.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { assertEtcd } from '../../etcd/client/front.ts';
import { MemberClient } from '../../etcd/client/member-client.ts';
import { isSecure } from '../../etcd/connection/connection.ts';
import { readRunSettings } from '../settings.ts';
import { withProgress } from '../ui/progress.ts';
import { secretsOf, type Draft } from './draft.ts';
import { findFileProblem, fileFields, type FileField } from './file-problems.ts';

export type Failure = Omit<EndpointTest, 'tookMs'>;

/** Finds out which of the typed endpoints use TLS. With certificate files, all do. Undefined if the user cancels. */
export async function findSchemes(draft: Draft): Promise<Draft | undefined> {
	const { connection, typedEndpoints } = draft;
	if (!typedEndpoints || isSecure(connection)) {
		return draft;
	}
	const endpoints = await whileConnecting((timeoutMs, signal) =>
		Promise.all(typedEndpoints.map(typed => findScheme(typed, timeoutMs, signal))),
	);
	return endpoints && { ...draft, connection: { ...connection, endpoints } };
}

/** `passed` if any endpoint works; otherwise the failure of one that is reachable, if any is. Undefined if the user cancels. */
export function tryDraft(draft: Draft): Promise<Failure | undefined> {
	return whileConnecting(async (timeoutMs, signal): Promise<Failure | undefined> => {
		const { connection } = draft;
		try {
			const { endpoints } = await testConnection(connection, secretsOf(draft), timeoutMs, signal);
			const passed = endpoints.find(({ stage }) => stage === 'passed');
			return passed ?? endpoints.find(({ stage }) => !['dns', 'tcp', 'deadline'].includes(stage)) ?? endpoints[0];
		} catch (error) {
			if (!(error instanceof ExpectedError)) {
				throw error;
			}
			const endpoint = connection.discoverySrv ?? connection.endpoints.join(', ');
			return { endpoint, stage: connection.discoverySrv ? 'dns' : 'tls', message: error.message };
		}
	});
}

/** The CAs that the endpoints name in their certificates, which are not verified. Undefined if the user cancels. */
export function findServerIssuers({ connection: { endpoints, serverName } }: Draft): Promise<string[] | undefined> {
	return whileConnecting(async (timeoutMs, signal) => {
		const budget = { timeoutMs, signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]) };
		const clients = endpoints.map(url => new MemberClient(url, serverName === undefined ? {} : { serverName }, budget));
		// A handshake that fails also shows the certificate.
		await Promise.allSettled(clients.map(client => assertEtcd(client)));
		clients.forEach(client => client.close());
		return clients.flatMap(({ handshake }) => handshake?.chain.map(({ issuer }) => issuer) ?? []);
	});
}

/** The first file with a problem. */
export async function findBadFile({ connection, secrets, isKeyEncrypted }: Draft): Promise<FileField | undefined> {
	for (const field of fileFields) {
		if (await findFileProblem(field, connection, isKeyEncrypted ? (secrets.passphrase ?? '') : undefined)) {
			return field;
		}
	}
	return undefined;
}

export async function confirmPlainPassword(endpoints: readonly string[]): Promise<boolean> {
	const send = t('Send Without TLS');
	const detail = t('{0} does not use TLS. Anyone on the network path can read the password.', endpoints.join(', '));
	return (await window.showWarningMessage(t('Send the password unencrypted?'), { modal: true, detail }, send)) === send;
}

async function whileConnecting<T>(
	work: (timeoutMs: number, signal: AbortSignal) => Promise<T>,
): Promise<T | undefined> {
	return withProgress(t('Connecting to etcd'), ({ signal }) => work(readRunSettings().timeoutMs, signal));
}
