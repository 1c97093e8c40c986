const wordsIn = (text: string): ReadonlySet<string> => new Set(text.trim().split(/\s+/));

/** What an error or a log says about a secret, or after one. */
const ordinary = wordsIn(`
	about absent after again against ahead already also ambiguous an and any are as at available bad be because been before
	beyond blank both bound broken but by can can't cannot complete corrupt could couldn't current deprecated dial did didn't
	different does doesn't done due duplicate each either empty equal error exists expires fail fails failure false fine for
	forbidden found from given gone good had has have here identical if illegal immutable in inactive incomplete inconsistent
	incorrect insecure instead insufficient internal into invalid is isn't it its just kept known later left less like long
	longer lost mandatory matches may mismatch more must near necessary needs neither never new nil no non none nor not now
	null of off ok okay old older on one only optional or other out over past present public read ready requires reset same sent
	set short shorter should shown since so stale still such than that then there this timeout to too true unable under
	unknown unreachable unsafe unset until up valid via was wasn't weak were when where which while will with within without
	won't would written wrong yes yet
`);

/** These begin a sentence, but can also be a word of a passphrase, or a poor password. */
const subjects = wordsIn(`
	a access account all api auth bearer cache certificate cipher client config context crypto data database decode end
	entry etcd field file format hash host http input issuer json key length login message name namespace network object
	oidc open parse password path permission pod proto read remote request resource response rpc secret secrets server
	service serviceaccount serviceaccounts signature status stream the token tokens type user username value write yaml
`);

const inflected =
	/^(?:(?:auto|base64|hex|non|pre|re|self|un|url|well)-)?[a-z]{2,}(?:ed|ing|ly|able|ible|[st]ions?)$|^(?:non-[a-z]+|read-only|[a-z]+-to-date|out-of-date)$/;

/** Whether a word belongs to a sentence about a secret, so that it is not the secret: "required", "not", "EOF". */
export function isOrdinaryWord(word: string): boolean {
	const lower = word.charAt(0).toLowerCase() + word.slice(1);
	return (
		ordinary.has(lower) || isFailureWord(word) || inflected.test(lower) || /^(?:EOF|YES|NO|NOT|OK|NULL)$/.test(word)
	);
}

/** Whether a word begins to say what went wrong. */
export function isFailureWord(word: string): boolean {
	return /^(?:fail(?:ed|s|ure)|error|cannot|could|unable|refused|rejected|denied|invalid|expired|required|missing|revoked|unauthorized|timed|timeout|dial|connection|authentication|permission)$/i.test(
		word,
	);
}

/** Whether the text from this place on is a sentence, such as the reason of an error. */
export function startsSentence(text: string, at: number): boolean {
	const [, first = '', second] = twoWords.exec(text.slice(at, at + 100)) ?? [];
	// "correct horse battery staple"
	if (first === 'correct') {
		return second === undefined ? text[at + first.length] !== ' ' : isOrdinaryWord(second);
	}
	return isOrdinaryWord(first) || (second !== undefined && subjects.has(first.toLowerCase()));
}

/** The same after a colon, where one word such as "testing" is more likely a value. */
export function startsReason(text: string, at: number): boolean {
	const [, first = '', second] = twoWords.exec(text.slice(at, at + 100)) ?? [];
	return (
		startsSentence(text, at) && (second !== undefined || !inflected.test(first.toLowerCase()) || isFailureWord(first))
	);
}

const twoWords = /^([A-Za-z][A-Za-z\d'-]*?)(?=[.,:;!)\]]*(?:[\s"\\]|'(?![a-z])|$))(?::? ([a-z]+(?![\w=@-])|\\*"|\/))?/;
