/**
 * Runs the VS Code server in its arguments on a machine of a lab. The browser stays outside, so the
 * server listens on a Unix socket, and its port is forwarded there. Arguments: the socket, the command that enters
 * the machine, then that of the server.
 */
import { spawn } from 'node:child_process';
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';

const [socket = '', program = '', ...command] = process.argv.slice(2);
const [, port] = command.splice(command.indexOf('--port'), 2);

spawn(program, [...command, '--socket-path', socket], { stdio: 'inherit' }).on('exit', code => process.exit(code ?? 1));
createServer(browser => pipeline(browser, connect(socket), browser, () => browser.destroy())).listen(
	Number(port),
	'127.0.0.1',
);
