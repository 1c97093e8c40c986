import { createServer } from 'node:http';
import { Session } from 'node:inspector/promises';
import process from 'node:process';
import { clearInterval, setInterval } from 'node:timers';

/** Runs in the extension host beside Quorum. It does nothing between two requests, except while it looks for blocks. */
const session = new Session();
const toMs = ({ user, system }) => (user + system) / 1000;
const readClocks = () => ({ wallMs: process.uptime() * 1000, ownMs: toMs(process.threadCpuUsage()) });
let [last, longest, timer] = [readClocks(), { wallMs: 0, ownMs: 0 }, undefined];

function noteBlock() {
	const now = readClocks();
	longest = {
		wallMs: Math.max(longest.wallMs, now.wallMs - last.wallMs),
		ownMs: Math.max(longest.ownMs, now.ownMs - last.ownMs),
	};
	last = now;
}

const answers = {
	'/cpu': () => toMs(process.cpuUsage()),
	'/blocks/start': () => {
		[last, longest, timer] = [readClocks(), { wallMs: 0, ownMs: 0 }, setInterval(noteBlock, 2)];
	},
	'/blocks/stop': () => {
		clearInterval(timer);
		return longest;
	},
	'/memory': async () => {
		await session.post('HeapProfiler.collectGarbage');
		return process.memoryUsage();
	},
	'/profile/start': () => session.post('Profiler.enable').then(() => session.post('Profiler.start')),
	'/profile/stop': async () => (await session.post('Profiler.stop')).profile,
};

export function activate() {
	session.connect();
	const answer = async ({ url }, response) => response.end(JSON.stringify((await answers[url]?.()) ?? null));
	createServer(answer).listen(Number(process.env.PROBE_PORT), '127.0.0.1');
}
