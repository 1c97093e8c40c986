import { t } from './localize.ts';
import { shellCommand } from './shell/shell-command.ts';
import { unicodeOf } from './text-encoding.ts';

export type Packing = 'gzip' | 'zstd' | 'xz' | 'zip' | 'tar';

export const tarBlockBytes = 512;

/** The form that Quorum unpacks, from the first bytes of a file. The name counts only for a tar archive without a whole header. */
export function packingOf(head: Uint8Array, name = ''): Packing | undefined {
	const hex = hexOf(head);
	if (hex.startsWith('1f8b')) {
		return 'gzip';
	}
	// pzstd begins with a frame that readers skip.
	if (/^(?:28b52ffd|5.2a4d18)/.test(hex)) {
		return 'zstd';
	}
	if (hex.startsWith('fd377a585a00')) {
		return 'xz';
	}
	if (/^504b(?:0304|0506|0708)/.test(hex)) {
		return 'zip';
	}
	return isTar(head) || (head.length < tarBlockBytes && name.endsWith('.tar')) ? 'tar' : undefined;
}

/** Whether a file is packed or encrypted, also in a form that Quorum only names. */
export function isPacked(head: Uint8Array, name: string): boolean {
	return (packingOf(head, name) ?? whyNotReadable(head, name)) !== undefined;
}

/** The oldest format has no magic number, only the sum of its header. */
function isTar(head: Uint8Array): boolean {
	if (/^ustar(?:\0| {2}\0)/.test(asciiOf(head.subarray(257, 265)))) {
		return true;
	}
	const header = head.subarray(0, tarBlockBytes);
	const sum = header.reduce((total, byte, at) => total + (at >= 148 && at < 156 ? 0x20 : byte), 0);
	return header.includes(0) && parseInt(asciiOf(header.subarray(148, 156)), 8) === sum;
}

/** A bbolt file, which is the format of etcd's databases and snapshots. */
export function isDatabase(head: Uint8Array): boolean {
	return hexOf(head.subarray(16)).startsWith('edda0ced');
}

/** Any SQLite database; K3s stores its data in one by default. */
export function isSqlite(head: Uint8Array): boolean {
	return asciiOf(head.subarray(0, 16)) === 'SQLite format 3\0';
}

/** A log can contain zeros where the machine crashed. Binary files contain some in their first bytes. */
export function isText(head: Uint8Array): boolean {
	return !head.subarray(0, 16).includes(0) || unicodeOf(head).name !== 'utf-8';
}

/** `FILE` stands for the path. The output is private, because a backup contains Secrets. */
const otherForms: readonly { name: string; hex?: RegExp; text?: RegExp; isEncrypted?: true; command: string }[] = [
	{ name: 'bzip2', text: /^BZh\d1AY&SY/, command: 'bzip2 -dc FILE >unpacked' },
	{ name: 'lz4', hex: /^(?:04224d18|02214c18)/, command: 'lz4 -dc FILE >unpacked' },
	{ name: 'compress', hex: /^1f9d/, command: 'gzip -dc FILE >unpacked' },
	{ name: '7z', hex: /^377abcaf271c/, command: '7z x -ounpacked FILE' },
	{ name: 'RAR', hex: /^526172211a07/, command: 'unrar x FILE unpacked/' },
	{
		name: 'GnuPG',
		// The packet with the session key, for a passphrase or a public key (RFC 9580, sections 5.1 and 5.3).
		hex: /^(?:(?:8c|c3)..0[456]0|(?:84|c1)..0[36]|(?:85..|c1[cd].)..0[36])/,
		text: /^-----BEGIN PGP MESSAGE-----/,
		isEncrypted: true,
		command: 'gpg --output unpacked --decrypt FILE',
	},
	{
		name: 'age',
		text: /^(?:age-encryption\.org\/v1|-----BEGIN AGE ENCRYPTED FILE-----)/,
		isEncrypted: true,
		command: 'age --decrypt --identity KEY --output unpacked FILE',
	},
	{
		name: 'openssl enc',
		text: /^Salted__/,
		isEncrypted: true,
		command: 'openssl enc -d -CIPHER -pbkdf2 -in FILE -out unpacked',
	},
	{
		name: 'openssl enc',
		text: /^U2FsdGVkX1/,
		isEncrypted: true,
		command: 'openssl enc -d -a -CIPHER -pbkdf2 -in FILE -out unpacked',
	},
	{
		name: 'Ansible Vault',
		text: /^\$ANSIBLE_VAULT;/,
		isEncrypted: true,
		command: 'ansible-vault decrypt --output unpacked FILE',
	},
];

const lfsPointer = 'version https://git-lfs.github.com/spec/';

function otherForm(head: Uint8Array): (typeof otherForms)[number] | undefined {
	const [hex, text] = [hexOf(head), asciiOf(head.subarray(0, 256))];
	return otherForms.find(each => each.hex?.test(hex) === true || each.text?.test(text) === true);
}

/** `whyNotReadable` for a file whose content a repository lacks on purpose: it is encrypted, or a pointer of Git LFS. */
export function whyWithheld(head: Uint8Array, path: string): string | undefined {
	const isWithheld = otherForm(head)?.isEncrypted ?? asciiOf(head.subarray(0, 256)).startsWith(lfsPointer);
	return isWithheld ? whyNotReadable(head, path) : undefined;
}

/** Names a packed or encrypted form that Quorum does not read, and the command that does. Follows "Cannot read file X: ". */
export function whyNotReadable(head: Uint8Array, path: string): string | undefined {
	const [hex, text] = [hexOf(head), asciiOf(head.subarray(0, 256))];
	const form = otherForm(head);
	// `talosctl support` encrypts its bundle by default, to keys that the user may not have.
	if (form?.name === 'age' && /support[^/\\]*\.(?:zip|age)$/.test(path)) {
		const again = t('Without the key, ask for a bundle of `talosctl support --no-encryption`.');
		return `${encryptedWith(form.name, form.command, path)} ${again}`;
	}
	if (form) {
		return (form.isEncrypted ? encryptedWith : packedWith)(form.name, form.command, path);
	}
	if (/^(?:fffe0000|0000feff)/.test(hex)) {
		return t('it is in UTF-32. Convert it first: `{0}`', privately('iconv -f UTF-32 -t UTF-8 FILE >converted', path));
	}
	if (text.startsWith(lfsPointer)) {
		return t('it is a Git LFS pointer, not the file itself. Run `git lfs pull` in its repository.');
	}
	const decoded = /^[A-Za-z\d+/]{60}[A-Za-z\d+/\r\n]{196}/.test(text) ? atob(text.slice(0, 60)) : '';
	const bytes = Uint8Array.from(decoded, char => char.charCodeAt(0));
	return isDatabase(bytes) || isSqlite(bytes) || packingOf(bytes)
		? packedWith('base64', 'base64 -d <FILE >unpacked', path)
		: undefined;
}

export function packedWith(name: string, command: string, path: string): string {
	return t('it is packed with {0}. Unpack it first: `{1}`', name, privately(command, path));
}

export function encryptedWith(name: string, command: string, path: string): string {
	return t('it is encrypted with {0}. Decrypt it first: `{1}`', name, privately(command, path));
}

/** With `set -C`, the shell does not overwrite what was unpacked before. */
function privately(command: string, path: string): string {
	return `(umask 077 && set -C && ${command.replace('FILE', () => shellCommand([path.replace(/^-/, './-')]))})`;
}

function hexOf(head: Uint8Array): string {
	return Array.from(head.subarray(0, 8), byte => byte.toString(16).padStart(2, '0')).join('');
}

const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

function asciiOf(bytes: Uint8Array): string {
	return decoder.decode(bytes);
}
