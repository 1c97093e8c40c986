/** Each of these begins only tokens. */
const prefixes = [
	// OpenAI, Anthropic, OpenRouter; Stripe
	/sk-(?:proj|svcacct|admin|ant|or-v1)-|[sr]k_(?:live|test|prod)_|whsec_/,
	// GitHub, GitLab, Atlassian, Docker Hub, PyPI
	/gh[pousr]_|github_pat_|gl(?:pat|dt|rt|ptt|cbt|oas|agent)-|ATATT3|dckr_(?:pat|oat)_|pypi-AgE/,
	// Slack, Shopify, Square, Brevo, Linear
	/xox[abeoprs]-|xapp-\d-|shp(?:at|ca|pa|ss)_|sq0(?:atp|csp)-|xkeysib-|lin_api_/,
	// Google, DigitalOcean, Tailscale, Vault, age
	/AIza|GOCSPX-|ya29\.|do[opr]_v1_|tskey-[a-z]{3,10}-|hv[sbr]\.|AGE-SECRET-KEY-/,
	// Grafana, New Relic, Sentry
	/glsa_|glc_|NRAK-|sntry[su]_/,
];

/** A name can begin like these, so the rest must fit, too. */
const wholeTokens = [
	// OpenAI and the APIs that copy it; Hugging Face, npm, Groq, Notion
	/sk-[A-Za-z\d]{20}|(?:hf|npm|gsk|ntn)_[A-Za-z\d]{20}/,
	// AWS; Twilio, Mailgun, Databricks
	/A[KS]IA[A-Z\d]{16}|(?:SK|key-|dapi)[\da-f]{32}/,
	// SendGrid; Telegram
	/SG\.[\w-]{8,100}(?:\.[\w-])?|(?:bot)?\d{6,12}:AA[\w-]{20}|bot\d{6,12}:[\w-]{8}/,
];

const starts = [...prefixes.map(({ source }) => `(?:${source})[\\w-]{8}`), ...wholeTokens.map(({ source }) => source)];
const token = new RegExp(`(?:${starts.join('|')})[\\w-]*(?:\\.[\\w-]{6,})*`, 'g');
/** A token begins a word, also after an escaped character. As a part of `token`, this would make the search slow. */
const wordStart = /(?<!\w-?)|(?<=\\[nrt]|%3D|%20)/y;

/** Replaces the tokens that their vendors mark with a prefix. */
export function withoutVendorTokens(text: string, mask: string): string {
	return text.replace(token, (found: string, at: number) => {
		wordStart.lastIndex = at;
		return wordStart.test(text) ? mask : found;
	});
}
