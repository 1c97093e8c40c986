const minLength = 20;
const longRun = /(?<![\w+/-])[\w+/-]{20,}={0,2}/g;
const hasCapitals = /[A-Z][^A-Z]*[A-Z][^A-Z]*[A-Z]/;
const uuid = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i;

/** What the text before a word says about it. */
const beforeDigest =
	/(?:sha-?\d{1,3}|\bh1|md5|digest|hash|checksum|fingerprint|(?:request|trace)[ _-]?id)[\\"':= ]{1,10}$/i;
const beforeName =
	/(?:name|namespace|pod|node|container|volume|member|cluster|(?<!session.?|inval|val)id)s?[\\"':= ]{1,10}$/i;
const beforeSecret =
	/(?:(?:api|access|license|auth|secret|invalid)[ _-]?key|token|password|credential|secret(?! \\{0,7}"))(?: provided| is| was)?[\\"'`:= ]{1,10}$/i;
const beforeKey = /\bkey[\\"'`:= ]{1,10}$/i;

/**
 * Replaces long random words and the secret segments of URLs. Hexadecimal words and UUIDs are IDs and digests, unless
 * the text calls them a secret.
 */
export function withoutRandomWords(text: string, mask: string): string {
	const rest = text.includes('://') ? withoutSecretSegments(text, mask) : text;
	return rest.replace(longRun, (run: string, start: number) => {
		if (!/[A-Z\d]/.test(run)) {
			return run;
		}
		// The end of an escape stays, so that a line of JSON stays valid.
		const escape = rest[start - 1] === '\\' ? (/^(?:u[\da-f]{4}|[nrt/])/.exec(run)?.[0] ?? '') : '';
		const at = start + escape.length;
		const word = run.slice(escape.length);
		const before = rest.slice(Math.max(0, at - 40), at);
		const isDotted = before.endsWith('.') || /^\.\w/.test(rest.slice(at + word.length, at + word.length + 2));
		return escape + hideIfSecret(word, before, isDotted, mask);
	});
}

/** `isDotted`: the word is a part of a host name or a file name. */
function hideIfSecret(word: string, before: string, isDotted: boolean, mask: string): string {
	const isPath = word.includes('/') && (isDotted || /(?:^|\/)[a-z][a-z\d-]{2,}\//.test(word) || !isRandomMix(word));
	if (isPath) {
		return hasCapitals.test(word)
			? word.replace(/[^/]{20,}/g, segment => (isRandomMix(segment) ? mask : segment))
			: word;
	}
	const isSecret = isRandomMix(word) || (!isDotted && isSecretInOneCase(word.replace(/={1,2}$/, ''), before));
	return isSecret && !beforeDigest.test(before) && !/^sha\d{3}-/.test(word) ? mask : word;
}

function isSecretInOneCase(word: string, before: string): boolean {
	if (word.replace(uuid, '') === '') {
		return beforeSecret.test(before);
	}
	const [, prefix = '', body] = /^((?:[a-z]{2,12}_){0,3})([a-z\d]{20,}|[A-Z\d]{20,})$/.exec(word) ?? [];
	if (body === undefined || count(body, /\d+/g) < 2) {
		return false;
	}
	// containerd calls the ID of a snapshot its key.
	const isCalledKey = beforeKey.test(before) && body.length !== 64;
	if (isCalledKey || beforeSecret.test(before) || /(?:key|token|secret|live|api|pat)_/.test(prefix)) {
		return true;
	}
	// The second form is a ULID.
	const isId = /^(?:[\da-f]+|0[\dA-Z]{25})$/i.test(body) || beforeName.test(before);
	return !isId && body.length >= 24 && count(body, /\d+/g) >= 3;
}

/** Parts of identifiers that look random. */
const terms = /v\d(?:alpha|beta)\d|SHA\d{3}|ECDSA|X?25519|[Ii]nt(?:32|64)|IPv[46]|[Xx]509/g;

/** Whether a word, or a long part of it, is a random mix of both cases. Names in Kubernetes have no capitals. */
function isRandomMix(word: string): boolean {
	if (!hasCapitals.test(word)) {
		return false;
	}
	const parts = word.split(/[_+/=-]/);
	const isOneWord = parts.length > 1 && parts.length - 1 <= word.length / 6 && !uuid.test(word);
	const candidates = isOneWord ? [word, ...parts] : parts;
	return candidates.some(each => each.length >= minLength && looksRandom(each));
}

/**
 * A random word changes between capitals, small letters and digits more often than an identifier, and has more rare
 * letters and fewer vowels. About 99 % of random words with 20 characters are above the threshold.
 */
function looksRandom(word: string): boolean {
	if (Math.min(count(word, /[A-Z]/g), count(word, /[a-z]/g)) < word.length * 0.15) {
		return false;
	}
	const rest = word.replace(terms, '');
	const pieces = count(rest, /[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g);
	return pieces + count(rest, /[jqxz]/gi) - count(rest, /[aeiou_-]/g) > word.length * 0.2;
}

const urlWithPath = /(\b(?:http|ws)s?:\/\/[^\s"'<>\\/]{1,300})(\/[^\s"'<>\\?#]+)/g;
/** The paths of Kubernetes and of the kubelet consist of names. */
const pathOfNames =
	/\/(?:apis\/[\w.-]{1,253}\/v\d|api\/v1\/(?:namespaces|nodes|persistentvolumes)\/)|^\/(?:containerLogs|exec|attach|portForward)\//;
const beforeId = /\/(?:sha\d{3}(?:\/\w\w)?|id|blobs|containers|commits?|members|projects)\/$/;
const beforeHookSecret = /\/\/(?:hooks?\.|hc-ping\.)|\/(?:web)?hook(?:s|b2)?\//i;

/** Whoever knows the URL of a webhook can call it, and some APIs take their key as a segment. */
function withoutSecretSegments(text: string, mask: string): string {
	return text.replace(urlWithPath, (url: string, origin: string, path: string) => {
		if (pathOfNames.test(path)) {
			return url;
		}
		const hide = (segment: string, at: number): string => {
			const before = origin + path.slice(Math.max(0, at - 200), at);
			// The paths of admission webhooks consist of short words.
			const isGenerated = segment.split(/[_-]/).some(part => part.length >= 12 && count(part, /[A-Z]|\d/g) >= 2);
			const isOfHook = isGenerated && beforeHookSecret.test(before);
			const isKey = count(segment, /\d+/g) >= 2 && /^[a-z\d]{20,}$/i.test(segment) && !beforeId.test(before);
			return isOfHook || isKey ? mask : segment;
		};
		return origin + path.replace(/(?<=\/)[\w-]{16,}(?![\w-]|\.\w)/g, hide);
	});
}

function count(text: string, pattern: RegExp): number {
	return text.match(pattern)?.length ?? 0;
}
