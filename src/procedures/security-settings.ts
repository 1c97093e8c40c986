/** Words of settings for authentication, authorization, TLS, encryption, audit, admission and the isolation of pods. */
const securityWords = new RegExp(
	`(?:^|-)(?:${[
		'auth\\w*|anonymous|rbac|abac|oidc|jwt|bcrypt|tokens?|audiences|requestheader|service-account|kubeconfig',
		'tls\\w*|https|transport-security|ciphers?|certs?|certificates?|crl|ca|(?:ca|cert|key)file|keys?|signing|ecdsa',
		'encrypt\\w*|kms|audit\\w*|admission\\w*|allowed|whitelist',
		'read-only-port|profiling|debugging-handlers|protect-kernel-defaults|seccomp|selinux|rootless',
	].join('|')})(?:-|$)`,
);

/** These turn a protection off, or ended together with what they protected. */
const harmlessToRemove = /insecure|(?:^|-)skip-|^(?:docker-tls|kubelet-https$|seccomp-profile-root$)/;

/**
 * Whether a component can be less secure without this flag, variable, field or feature gate. No advice removes such a
 * setting. It judges by the words of the name, because the name may be misspelled or of another release.
 */
export function isSecuritySetting(name: string): boolean {
	const words = name
		.replace(/([a-z\d])([A-Z])/g, '$1-$2')
		.replace(/([A-Z])([A-Z][a-z])/g, '$1-$2')
		.toLowerCase()
		.replace(/[^a-z\d]+/g, '-')
		.replace(/^-/, '');
	return securityWords.test(words) && !harmlessToRemove.test(words);
}
