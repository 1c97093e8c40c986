/** The keys of the writer. They have one length, so that they can be found in the bytes of a WAL or a database. */
export const keyPrefix = '/shop/acks/';
export const keyPattern = `${keyPrefix}[0-9]{6}`;

export function keyOf(number: number): string {
	return keyPrefix + String(number).padStart(6, '0');
}

export function valueOf(key: string): string {
	return `paid-${key.slice(keyPrefix.length)}`;
}
