/** The settings that can lead to each kind of error, if the error names none. */
const topics: readonly { readonly error: RegExp; readonly setting: RegExp }[] = [
	{
		error: /\b(?:tls|ssl|x509)\b|KeyFile/i,
		setting: /cert|key-?file|ca-?file|tls|cipher|transport-security|\.(?:crt|pem)$|^scheme$/i,
	},
	{
		error:
			/Main process exited|too many open files|out of memory|cannot allocate|new OS thread|pthread_create|file too large/i,
		setting: /^(?:Limit[A-Z]+|Memory\w+|TasksMax|SystemCallFilter|resources\.limits\.memory)$/,
	},
	{
		error: /permission denied|read-only file system|not permitted|not supported by protocol|status=2\d\d\//i,
		setting: /^(?:User|Group|DynamicUser|(?:Protect|Restrict|Private)\w+|\w+Paths)$|runAs/,
	},
	{ error: /\w\.etcd\b(?![.\w])/, setting: /^(?:--data-dir|--config-file|EnvironmentFile)$/ },
	{
		error:
			/connection refused|ECONNREFUSED|no route to host|no such host|i\/o timeout|cannot assign|address already|listens on|\bprobe\b/i,
		setting: /^network$/,
	},
	{ error: /invalid pod: |: Required value/, setting: /^(?:image$|volume\w+\[|\w+Probe\.)/ },
];

export function fitsTopic(key: string, errors: readonly string[]): boolean {
	return topics.some(({ error, setting }) => setting.test(key) && errors.some(text => error.test(text)));
}

/** A plain word, such as `image` or `true`, is in many errors. */
export function isQuoted(word: string, errors: readonly string[]): boolean {
	const isTelling = word.length >= 4 && !/^[a-z]{1,9}$/.test(word);
	return isTelling && errors.some(error => error.toLowerCase().includes(word.toLowerCase()));
}
