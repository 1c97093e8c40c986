/** Loaded with `--import`: kills the process at the moment of a step that `QUORUM_TEST_KILL` names, however busy the machine is. */
import { open } from 'node:fs/promises';

const moment = process.env.QUORUM_TEST_KILL;
const file = await open(import.meta.filename);
const handles = Object.getPrototypeOf(file);
await file.close();

const { write } = handles;
const killAt = (now: string, applies: boolean) => applies && moment === now && process.kill(process.pid, 'SIGKILL');
handles.write = async function (...args: unknown[]) {
	const line = String(args[0]);
	const isEnd = /"kind":"after".*"outcome":"(was-)?done"/.test(line);
	killAt('before its end is recorded', isEnd);
	const written = await write.apply(this, args);
	killAt('after its start is recorded', line.includes('"kind":"before"'));
	killAt('after its end is recorded', isEnd);
	return written;
};
