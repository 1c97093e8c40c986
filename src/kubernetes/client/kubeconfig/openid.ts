import { constants } from 'node:fs';
import { access as checkAccess, realpath } from 'node:fs/promises';
import { ExpectedError, messageOf } from '../../../base/errors.ts';
import { t } from '../../../base/localize.ts';
import { replaceFile } from '../../../base/node/write-file.ts';
import { finish } from '../../../base/node/yielding.ts';
import { jsonIn } from '../../../base/stored-format.ts';
import { isObject } from '../../../base/shapes.ts';
import { secureContextOf } from '../../../net/access.ts';
import { PageReader, type Form } from '../../../net/http.ts';
import { SignInError, type Credential } from './exec-plugin.ts';
import { readKubeconfigToChange } from './kubeconfig-text.ts';
import { dialThrough, proxyFor } from '../../../net/proxy.ts';

/** `auth-provider: {name: oidc}` of a kubeconfig user. */
export interface OpenIdLogin {
	/** The kubeconfig, in which renewed tokens are saved like kubectl does, because many refresh tokens work only once. */
	readonly file: string;
	readonly issuer: string;
	readonly clientId: string;
	readonly clientSecret: string;
	readonly idToken: string;
	readonly refreshToken: string;
	readonly ca?: Buffer;
}

export interface OpenIdCredential extends Credential {
	readonly login?: OpenIdLogin;
}

/** Like kubectl: a token that expires within this time is renewed. */
const spareMs = 10_000;

/** The ID token of the kubeconfig, renewed if it has expired. Throws `SignInError` if a new login is required. */
export async function openIdCredential(
	login: OpenIdLogin,
	env: NodeJS.ProcessEnv,
	signal: AbortSignal,
): Promise<OpenIdCredential> {
	const expiresAt = expiryOf(login.idToken);
	if (expiresAt - Date.now() > spareMs) {
		return { token: login.idToken, expiresAt };
	}
	try {
		const file = await realpath(login.file);
		// A token that cannot be saved must not be used up.
		await checkAccess(file, constants.W_OK);
		await withTokens(file, login, login.idToken, login.refreshToken);
		const { token, refreshToken } = await renew(login, env, signal);
		await replaceFile(file, await withTokens(file, login, token, refreshToken));
		return { token, expiresAt: expiryOf(token), login: { ...login, idToken: token, refreshToken } };
	} catch (error) {
		throw new SignInError(
			t('The OpenID Connect token has expired and cannot be renewed. Log in again. ({0})', messageOf(error)),
		);
	}
}

/** The current content of the kubeconfig with other tokens for this login. */
async function withTokens(
	file: string,
	login: OpenIdLogin,
	idToken: string,
	refreshToken: string,
): Promise<Uint8Array> {
	const { replaceValues } = await import('../../../config/parse/replace-values.ts');
	const content = await readKubeconfigToChange(file);
	const where = { key: 'refresh-token', value: login.refreshToken };
	const text = await finish(replaceValues(content.text, where, { 'id-token': idToken, 'refresh-token': refreshToken }));
	if (login.refreshToken === '' || text === undefined) {
		throw new ExpectedError(t('the kubeconfig has no valid refresh token'));
	}
	return content.encode(text);
}

async function renew(login: OpenIdLogin, env: NodeJS.ProcessEnv, signal: AbortSignal) {
	const { issuer, clientId, clientSecret, refreshToken } = login;
	const ask = async (address: unknown, form?: Form): Promise<Readonly<Record<string, unknown>>> => {
		const url = URL.parse(String(address));
		if (url?.protocol !== 'https:') {
			throw new ExpectedError(t('The OpenID Connect provider must use https://, not "{0}".', String(address)));
		}
		const proxy = proxyFor(url, undefined, env);
		const tls = login.ca ? { ca: login.ca } : {};
		const access = { ...tls, ...(proxy !== undefined && { dial: dialThrough(proxy, tls) }) };
		const reader = new PageReader(url, access, secureContextOf(access));
		try {
			const { status, body } = await reader.get(`${url.pathname}${url.search}`, signal, form);
			const answer = status === 200 ? jsonIn(body) : undefined;
			if (!isObject(answer)) {
				// The response body can contain secrets.
				throw new ExpectedError(t('{0} returned HTTP {1}.', url.host, status));
			}
			return answer;
		} finally {
			reader.close();
		}
	};
	const provider = await ask(`${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`);
	const methods = provider['token_endpoint_auth_methods_supported'];
	const isInBody = clientSecret === '' || (Array.isArray(methods) && !methods.includes('client_secret_basic'));
	const answer = await ask(provider['token_endpoint'], {
		fields: {
			grant_type: 'refresh_token',
			refresh_token: refreshToken,
			...(isInBody && { client_id: clientId }),
			...(isInBody && clientSecret !== '' && { client_secret: clientSecret }),
		},
		...(!isInBody && { authorization: `Basic ${btoa([clientId, clientSecret].map(encodeURIComponent).join(':'))}` }),
	});
	const { id_token: token, refresh_token: next } = answer;
	if (typeof token !== 'string') {
		throw new ExpectedError(t('The OpenID Connect provider returned no ID token.'));
	}
	return { token, refreshToken: typeof next === 'string' && next !== '' ? next : refreshToken };
}

/** Milliseconds since 1970; 0 for an invalid token. */
function expiryOf(idToken: string): number {
	try {
		const claims: unknown = JSON.parse(Buffer.from(idToken.split('.')[1] ?? '', 'base64url').toString());
		return isObject(claims) ? Number(claims['exp'] ?? 0) * 1000 : 0;
	} catch {
		// Empty or damaged: the token is renewed.
		return 0;
	}
}
