import { Agent } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Handshake } from '../model/facts.ts';
import type { Opened } from './socket.ts';

/**
 * An HTTP agent for one server. `open` connects stage by stage, so that every error names its stage. `onHandshake` gets
 * each certificate of the server, including rejected ones.
 */
export function stagedAgent(
	open: () => Promise<Opened>,
	maxSockets: number,
	onHandshake: (handshake: Handshake) => void,
): Agent {
	const agent = new Agent({ keepAlive: true, maxSockets });
	const note = (handshake: Handshake | undefined) => handshake && onHandshake(handshake);
	agent.createConnection = (_options, done) => {
		open().then(
			opened => {
				note(opened.handshake);
				done?.(null, opened.socket);
			},
			(error: Error & { handshake?: Handshake }) => {
				note(error.handshake);
				// On failure, the agent ignores the stream, but the type requires it.
				done?.(error, undefined as unknown as Duplex);
			},
		);
		return undefined;
	};
	return agent;
}
