import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { containerRuntimes, type SshHost } from './ssh-host-shape.ts';

export type { SshHost } from './ssh-host-shape.ts';

/** Credentials for hosts without keys or an agent. Never part of a plan. */
export interface HostSecrets {
	readonly password?: string;
	readonly passphrase?: string;
}

/** This machine, as the host of a plan. */
export function localHost(name: string): SshHost {
	return { name, destination: name, sudo: false, isLocal: true };
}

/** What follows `quorum diagnose --ssh`. */
export function destinationOf({ destination, user, port, runtime }: SshHost): string {
	if (runtime !== undefined) {
		return `${runtime}://${destination}`;
	}
	const login = user === undefined ? '' : `${user}@`;
	if (port === undefined) {
		return `${login}${destination}`;
	}
	return `ssh://${login}${destination.includes(':') ? `[${destination}]` : destination}:${port}`;
}

export function isUserName(text: string): boolean {
	return /^\w[\w.@+\\-]*$/.test(text);
}

/** Parses `[ssh://][USER@]HOST[:PORT]` or `RUNTIME://CONTAINER`. An IPv6 address with a port is in brackets. Throws `ExpectedError`. */
export function parseDestination(text: string, configFile?: string): SshHost {
	const [, scheme, container] = /^(\w+):\/\/([a-z\d][\w.-]*)$/i.exec(text) ?? [];
	const runtime = containerRuntimes.find(each => each === scheme);
	if (runtime !== undefined && container !== undefined) {
		return { name: container, destination: container, runtime, sudo: false };
	}
	const bare = text.replace(/^ssh:\/\//, '');
	const at = bare.lastIndexOf('@');
	const [user, place] = at < 0 ? [undefined, bare] : [bare.slice(0, at), bare.slice(at + 1)];
	const [, inBrackets, name, port] = /^(?:\[([^\]]*)\]|([^:]*))(?::(\d{1,5}))?$/.exec(place) ?? [];
	const destination = inBrackets ?? name ?? place;
	// ssh configurations can pass both to a shell.
	const isValid =
		/^(?:\w[\w.+-]*|[\da-f]*:[\da-f]*:[\da-f:.]*(?:%\w+)?)$/i.test(destination) &&
		isUserName(user ?? 'root') &&
		(port === undefined || (Number(port) > 0 && Number(port) < 65_536));
	if (!isValid) {
		throw new ExpectedError(t('"{0}" is not a valid host. Use HOST, USER@HOST or HOST:PORT.', text));
	}
	return {
		name: port === undefined || /^[\d.]+$|:/.test(destination) ? destination : `${destination}:${port}`,
		destination,
		...(user !== undefined && { user }),
		...(port !== undefined && { port: Number(port) }),
		...(configFile !== undefined && { configFile }),
		sudo: false,
	};
}
