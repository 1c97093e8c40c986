const timedOut = /^(?:Failed to get the status of endpoint (\S+) \(|(\S+) is unhealthy: )/;
const dialError = /dial tcp (\S{1,300}): connect: [a-z ]{1,40}/;
const deadline = 'context deadline exceeded';

/**
 * etcdctl retries a failed connection until its deadline, and gives only that as the result. This puts the error from its
 * earlier warning there, so that a stopped member does not look like one that hangs.
 */
export function withDialErrors(lines: readonly string[]): string[] {
	const errors = new Map<string, string>();
	return lines.map((line, index) => {
		const [error, address = ''] = readWarning(line);
		if (error !== undefined) {
			errors.set(address, error);
		}
		const [, ofStatus, ofHealth] = timedOut.exec(line) ?? [];
		const host = (ofStatus ?? ofHealth)?.replace(/^\w+:\/\//, '');
		if (host === undefined) {
			return line;
		}
		// The warning has the resolved address. Only statuses are read one after the other.
		const isNamed = ofStatus !== undefined && /^[a-z]/i.test(host);
		const own = errors.get(host) ?? (isNamed ? readWarning(lines[index - 1] ?? '')[0] : undefined);
		errors.delete(host);
		return line.replace(deadline, () => own ?? deadline);
	});
}

function readWarning(line: string): readonly string[] {
	return (line.includes('retrying of unary invoker failed') && dialError.exec(line)) || [];
}
