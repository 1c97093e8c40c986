/** Brackets can be escaped for JSON or HTML. Repetitions are bounded to keep matching linear. */
const open = String.raw`(?:<|&lt;|\\{1,8}u003c)`;
const close = String.raw`(?:>|&gt;|\\{1,8}u003e)`;
const content = String.raw`${open}!\[CDATA\[.{0,2000}?(?:\]\]${close}|$)|(?:(?!${open})[^]){0,2000}`;
const element = new RegExp(
	String.raw`(${open}([\w:.-]{1,80})(\s(?:(?!${open}|${close})[^]){0,500})?${close})(${content})(?=(${open}/)?)`,
	'g',
);
const nameAttribute = /\b(?:name|key)=\\{0,7}["']([\w:.-]{1,200})/i;
const valueAttribute = /(\bvalue=(\\{0,7}["']))(?:(?!\2).)+/i;
/** Hadoop and property lists have the name in the element before the value. */
const nameElement = /^(?:name|key)$/i;

/** Replaces the content or the value of an XML element that has the name of a secret. */
export function withoutXmlSecrets(text: string, isSecretName: (name: string) => boolean, mask: string): string {
	let isAnnounced = false;
	return text.replace(
		element,
		(all: string, tag: string, name: string, attributes = '', inner: string, closing: unknown, at: number) => {
			const isNamed = isSecretName(nameAttribute.exec(attributes)?.[1] ?? '');
			const isSecret = isNamed || isSecretName(name) || (isAnnounced && /^(?:value|string)$/i.test(name));
			isAnnounced = nameElement.test(name) ? isSecretName(inner.trim()) : isNamed;
			if (!isSecret) {
				return all;
			}
			const start = tag.replace(valueAttribute, (_, before: string) => before + mask);
			if (closing !== undefined && !attributes.endsWith('/')) {
				return start + inner.replace(/\S(?:.*\S)?/g, mask);
			}
			// Without its end, the tag can also be a placeholder: `--token <token> --v=2`.
			const beginsLine = /(?:^|\n)[ \t]*$/.test(text.slice(Math.max(0, at - 80), at));
			const truncated = beginsLine ? /^(\r?\n[ \t]*(?=\S+$)|(?=\w))\S+/ : /^()\w[^\s"]*/;
			return start + (attributes.endsWith('/') ? inner : inner.replace(truncated, (_, gap: string) => gap + mask));
		},
	);
}
