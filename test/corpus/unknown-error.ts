export const error = 'failed to align the moon';

/** As a pod writes it, every five seconds up to `now`. */
export function writeErrors(now: number): string[] {
	return Array.from({ length: 12 }, (_, index) => {
		const time = new Date(now - (11 - index) * 5000).toISOString();
		return `${time} E${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 23)}000       1 moon.go:1] ${error}`;
	});
}
