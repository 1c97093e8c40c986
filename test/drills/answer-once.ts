/** Runs a shell command on a terminal, answers yes to its first question and no to all others, and prints its output. */
import { spawn } from 'node:child_process';
import { stripVTControlCharacters } from 'node:util';

// Only the input is the terminal, so that the output is that of a log.
const command = `(${process.argv[2]} || echo "exit $?") 2>&1 | cat`;
const child = spawn('script', ['--quiet', '--command', command, '/dev/null'], { stdio: ['pipe', 'pipe', 'inherit'] });
let output = '';
let answered = 0;
child.stdout.setEncoding('utf8').on('data', chunk => {
	output += chunk;
	for (; answered < output.split('[y/N]').length - 1; answered++) child.stdin.write(answered === 0 ? 'y\n' : 'n\n');
});
child.on('close', () => process.stdout.write(stripVTControlCharacters(output).replaceAll('\r', '')));
