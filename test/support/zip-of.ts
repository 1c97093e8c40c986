import { crc32, deflateRawSync } from 'node:zlib';

/** A zip archive with any names. `isEncrypted` only sets the flag. */
export function zipOf(files: Record<string, string | Uint8Array>, { isEncrypted = false } = {}): Buffer {
	const local: Buffer[] = [];
	const central: Buffer[] = [];
	const length = (parts: Buffer[]) => parts.reduce((sum, part) => sum + part.length, 0);
	for (const [path, content] of Object.entries(files)) {
		const [name, bytes] = [Buffer.from(path), Buffer.from(content)];
		const packed = deflateRawSync(bytes, { level: 1 });
		const header = Buffer.concat([
			numbers(2, 20, isEncrypted ? 0x801 : 0x800, 8, 0, 0x21),
			numbers(4, crc32(bytes), packed.length, bytes.length),
			numbers(2, name.length, 0),
		]);
		central.push(numbers(4, 0x02014b50), numbers(2, 20), header, Buffer.alloc(10), numbers(4, length(local)), name);
		local.push(numbers(4, 0x04034b50), header, name, packed);
	}
	const count = Object.keys(files).length;
	const end = [numbers(4, 0x06054b50, 0), numbers(2, count, count), numbers(4, length(central), length(local))];
	return Buffer.concat([...local, ...central, ...end, numbers(2, 0)]);
}

function numbers(size: number, ...values: number[]): Buffer {
	const bytes = Buffer.alloc(size * values.length);
	values.forEach((value, at) => bytes.writeUIntLE(value, at * size, size));
	return bytes;
}
