/** FNV-1a with 32 bits. It tells texts apart, and does not protect them. */
export function shortHash(text: string): number {
	return new TextEncoder().encode(text).reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193) >>> 0, 0x811c9dc5);
}
