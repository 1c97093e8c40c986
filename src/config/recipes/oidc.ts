import { t } from '../../base/localize.ts';
import { findFlag, type ApiServer, type Recipe } from './recipe.ts';

const issuerFlag = 'oidc-issuer-url';

/** With the prefixes, the provider cannot name a user or a group of Kubernetes, such as `system:masters`. */
export function oidcRecipe(issuerUrl: string, clientId: string): Recipe {
	const others = {
		'oidc-client-id': clientId,
		'oidc-username-claim': 'sub',
		'oidc-username-prefix': 'oidc:',
		'oidc-groups-claim': 'groups',
		'oidc-groups-prefix': 'oidc:',
	};
	return { title: t('Add OIDC Authentication…'), parts: [{ flag: issuerFlag, value: issuerUrl, others }] };
}

/** Why a ClusterConfiguration cannot get the recipe; undefined if it can. */
export function whyNoOidc(server: ApiServer): string | undefined {
	if (findFlag(server, 'authentication-config')) {
		return t('The API server refuses OIDC flags together with authentication-config. Add the issuer to that file.');
	}
	return findFlag(server, issuerFlag) ? t('This configuration already sets {0}.', issuerFlag) : undefined;
}

/** Source: `validateIssuerURL` of the API server, which does not start with another URL. */
export function findIssuerProblem(text: string): string | undefined {
	const isValid = /^https:\/\/[^\s/?#@\\]+(?:\/[^\s?#\\]*)?$/.test(text) && URL.canParse(text);
	return isValid ? undefined : t('Enter an https URL without a user name, a query or a fragment.');
}
