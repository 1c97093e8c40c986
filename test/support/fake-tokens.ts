import { createHash } from 'node:crypto';

const digits = '0123456789';
const small = 'abcdefghijklmnopqrstuvwxyz';
export const alphabets = {
	mixed: small + small.toUpperCase() + digits,
	small: small + digits,
	capitals: small.toUpperCase() + digits,
	hex: `${digits}abcdef`,
};

/** The same word for the same seed. Tokens are built here, so that no scanner finds one in the repository. */
export function randomWord(seed: string, length: number, alphabet: string = alphabets.mixed): string {
	const bytes = createHash('shake256', { outputLength: length }).update(seed).digest();
	return [...bytes].map(byte => alphabet[byte % alphabet.length]).join('');
}

export interface Leak {
	readonly message: string;
	readonly secret: string;
}

function leak(template: string, length: number, alphabet?: string): Leak {
	const secret = randomWord(template, length, alphabet);
	return { message: template.replace('§', secret), secret };
}

/** Errors of applications and controllers, each with a secret at the place of §. */
export const leaks: readonly Leak[] = [
	leak('Error: Incorrect API key provided: sk-proj-§', 48),
	...['sk_live_', 'glpat-', 'ghp_', 'xoxb-', 'sk-ant-', 'AIza', 'hvs.', 'SG.'].map(prefix =>
		leak(`Error: access denied for ${prefix}§`, 14, alphabets.small),
	),
	leak('Error: access denied for AKIA§', 16, alphabets.capitals),
	leak('Error: login failed with pw=§', 9),
	leak('Error: Post "https://discord.com/api/webhooks/123456789012345678/§": EOF', 68),
	leak('Error: Post "https://hooks.slack.com/services/T0AAAAAAA/B0AAAAAAA/§": EOF', 24),
	leak('Error: Post "https://api.telegram.org/bot123456789:§/sendMessage": EOF', 35),
	leak('Error: Get "https://rpc.example.com/v3/§": EOF', 32, alphabets.hex),
	leak('Error: Post "https://ci.example.com/webhook/§": EOF', 16, alphabets.small),
	leak('Error: spec.auth.password: Invalid value: "§": too short', 8),
	leak('Error: spec.containers[0].env[1].value: Invalid value: "§": not allowed', 8),
	leak('Error: spec.license: Invalid value: "§": expired', 24),
	leak('Error: the server refused §', 32),
	leak('Error: the server refused "§"', 40, alphabets.small),
	leak('Error: the server refused §==', 42, `${alphabets.mixed}+/+/`),
	leak('Error: API key § is invalid', 32, alphabets.hex),
];
