import type { SecretStorage } from 'vscode';
import type { Secrets } from '../../connect/connect.ts';
import type { Connection } from '../../etcd/connection/connection.ts';
import { Emitter, type Ending } from '../emitter.ts';
import { secretName, userConnection, type SavedConnection } from './saved-connection.ts';

interface FromSettings {
	read(): Promise<{ readonly saved: readonly SavedConnection[]; readonly problems: readonly string[] }>;
	onDidChange(listener: () => void): Ending;
}

/** The file with the user's connections; opened on first use. */
interface UserFile {
	userConnections(): Promise<readonly Connection[]>;
	saveUserConnection(connection: Connection, formerName?: string): Promise<void>;
	removeUserConnection(name: string): Promise<void>;
}

/** The saved connections of the user, then those of the workspace. Secrets are only in the secret storage. */
export class Connections {
	readonly #file: () => Promise<UserFile>;
	readonly #secrets: SecretStorage;
	readonly #settings: FromSettings;
	readonly #changed = new Emitter<void>();
	readonly onDidChange = this.#changed.event;
	readonly dispose: () => void;

	constructor(file: () => Promise<UserFile>, secrets: SecretStorage, settings: FromSettings) {
		this.#file = file;
		this.#secrets = secrets;
		this.#settings = settings;
		const listening = settings.onDidChange(() => this.refresh());
		this.dispose = () => listening.dispose();
	}

	/** Read each time, because the command line can change the file. */
	async all(): Promise<SavedConnection[]> {
		const own = await (await this.#file()).userConnections();
		return [...own.map(userConnection), ...(await this.#settings.read()).saved];
	}

	/** Problems with connections in the settings, which `all` omits. */
	async problems(): Promise<readonly string[]> {
		return (await this.#settings.read()).problems;
	}

	/** Finds a connection by key, else by name; user connections first. */
	async find(key: string): Promise<SavedConnection | undefined> {
		const all = await this.all();
		return all.find(each => each.key === key) ?? all.find(each => each.connection.name === key);
	}

	/** Saves a user connection. `before` is the one that it replaces, possibly with another name. */
	async save(connection: Connection, secrets: Secrets, before?: SavedConnection): Promise<SavedConnection> {
		const saved = userConnection(connection);
		const file = await this.#file();
		// Throws for an unreadable file, before a secret is replaced.
		await file.userConnections();
		await this.saveSecrets(saved, secrets);
		await file.saveUserConnection(connection, before?.connection.name);
		if (before && before.key !== saved.key) {
			await this.saveSecrets(before, {});
		}
		this.refresh();
		return saved;
	}

	async remove(saved: SavedConnection): Promise<void> {
		await (await this.#file()).removeUserConnection(saved.connection.name);
		await this.saveSecrets(saved, {});
		this.refresh();
	}

	async secretsOf(saved: SavedConnection): Promise<Secrets> {
		const [password, passphrase] = await Promise.all([
			this.#secrets.get(secretName(saved, 'password')),
			this.#secrets.get(secretName(saved, 'passphrase')),
		]);
		return { ...(password !== undefined && { password }), ...(passphrase !== undefined && { passphrase }) };
	}

	/** Deletes secrets that are not given. */
	async saveSecrets(saved: SavedConnection, secrets: Secrets): Promise<void> {
		for (const kind of ['password', 'passphrase'] as const) {
			const secret = secrets[kind];
			const name = secretName(saved, kind);
			await (secret === undefined ? this.#secrets.delete(name) : this.#secrets.store(name, secret));
		}
	}

	refresh(): void {
		this.#changed.fire();
	}
}
