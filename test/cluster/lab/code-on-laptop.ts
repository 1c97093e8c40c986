/**
 * Runs the VS Code server in its arguments on the machine that reaches only the API servers. The browser stays outside, so the
 * server listens on a Unix socket, and its port is forwarded there. Arguments: the socket, then the command.
 */
import { spawn } from 'node:child_process';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';

const [socket = '', ...command] = process.argv.slice(2);
const [, port] = command.splice(command.indexOf('--port'), 2);
const script = join(import.meta.dirname, 'cluster.sh');

spawn(script, ['laptop', ...command, '--socket-path', socket], { stdio: 'inherit' }).on('exit', code =>
	process.exit(code ?? 1),
);
createServer(browser => pipeline(browser, connect(socket), browser, () => browser.destroy())).listen(
	Number(port),
	'127.0.0.1',
);
