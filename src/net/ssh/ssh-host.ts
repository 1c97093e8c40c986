/** A host that `ssh` can reach. JSON without secrets, so that a resumed plan uses the same hosts. */
export interface SshHost {
	/** The name that steps refer to. */
	readonly name: string;
	/** Destination for `ssh`: an address, or a host in `~/.ssh/config`. */
	readonly destination: string;
	readonly user?: string;
	readonly port?: number;
	readonly identityFile?: string;
	/** Replaces `~/.ssh/config`. */
	readonly configFile?: string;
	/** Whether commands need `sudo`, which must work without a password. */
	readonly sudo: boolean;
}

/** Credentials for hosts without keys or an agent. Never part of a plan. */
export interface HostSecrets {
	readonly password?: string;
	readonly passphrase?: string;
}
