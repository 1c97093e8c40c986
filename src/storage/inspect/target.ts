import { findEtcdFiles, plainNameOf, type EtcdFiles } from '../node/data-directory.ts';
import { openFile, type OpenFile } from '../node/reader.ts';
import { findSqliteWal, hasOpenJournal, isSqliteFile } from '../node/sqlite-files.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { atOnce } from '../../base/at-once.ts';
import { finish } from '../../base/node/yielding.ts';
import { describeMissingWal, describeOpenJournal } from '../analysis/sqlite.ts';
import type { ReadingOptions } from '../format/bbolt/bbolt-page.ts';
import { DamageLog, type Damage } from '../format/damage.ts';
import { openDatabase, type Database } from '../format/database.ts';
import { etcdStore } from '../format/etcd-store.ts';
import type { KeyStore } from '../format/key-store.ts';
import { KineStore } from '../format/sqlite/kine-store.ts';
import { parseWalName, type WalFile } from '../format/wal/wal-log.ts';

export type FileDamage = Damage & { readonly file: string };

type Read = Pick<KeyStore, 'damages' | 'isMixed'>;

/** Maximum number of reads of a database that a running etcd changes. */
const attempts = 3;

/** The files at one path, opened on demand. */
export class Target {
	readonly path: string;
	readonly files: EtcdFiles;
	readonly #open = new Map<string, OpenFile>();
	/** Kept, because opening it reads the whole WAL. */
	#kine: KineStore | undefined;
	#sqliteWal: OpenFile | undefined;
	bytesRead = 0;
	#damages: FileDamage[] = [];
	/** Damages that were already reported, because a file is read several times. */
	readonly #reported = new Set<string>();
	/** Number of damages beyond those that are kept. */
	#uncounted = 0;
	/** Whether etcd wrote during the read, so that the result may be inconsistent. */
	isMixed = false;
	/** What the rows leave out. */
	readonly notes: string[] = [];

	readonly #onRead: (bytes: number) => void;

	constructor(path: string, walDir?: string, onRead: (bytes: number) => void = () => undefined) {
		this.path = path;
		this.#onRead = onRead;
		const files = findEtcdFiles(path);
		this.files = walDir === undefined ? files : { ...files, wal: findEtcdFiles(walDir).wal };
	}

	get damages(): readonly FileDamage[] {
		return this.#damages;
	}

	get damageCount(): number {
		return this.#damages.length + this.#uncounted;
	}

	add(damage: FileDamage): void {
		const name = `${damage.file} ${damage.offset} ${damage.message}`;
		if (!this.#reported.has(name)) {
			this.#reported.add(name);
			this.#damages.push(damage);
		}
	}

	file(path: string): OpenFile {
		const known = this.#open.get(path);
		if (known) {
			return known;
		}
		const file = this.#counted(openFile(path));
		this.#open.set(path, file);
		return file;
	}

	#counted(file: OpenFile): OpenFile {
		return {
			path: file.path,
			get size() {
				return file.size;
			},
			read: (offset, length, into) => {
				this.bytesRead += length;
				this.#onRead(length);
				return file.read(offset, length, into);
			},
			modifiedAt: () => file.modifiedAt(),
			close: () => file.close(),
		};
	}

	get databasePath(): string {
		const { database } = this.files;
		if (database === undefined) {
			throw new ExpectedError(this.#without('snap', t('No database found in {0}.', this.path)));
		}
		return database;
	}

	/** Whether the database is the `state.db` of K3s, and not one of etcd. */
	get isSqlite(): boolean {
		const { database } = this.files;
		return database !== undefined && isSqliteFile(database, this.file(database));
	}

	/** The keys of either kind of database. Their damages are separate until `take`. */
	keys({ reuse = false } = {}): KeyStore {
		return this.isSqlite
			? (this.#kine ?? atOnce(this.#openKine()))
			: etcdStore(this.etcdDatabase({ reuse, follow: true }));
	}

	/** The same, without blocking. */
	async openKeys(signal: AbortSignal, options?: { readonly reuse?: boolean }): Promise<KeyStore> {
		return this.isSqlite ? this.openKine(signal) : this.keys(options);
	}

	async openKine(signal: AbortSignal): Promise<KineStore> {
		return this.#kine ?? finish(this.#openKine(), signal);
	}

	*#openKine(): Generator<undefined, KineStore> {
		const path = this.databasePath;
		const main = this.file(path);
		this.#kine = yield* KineStore.open({
			path,
			main,
			modifiedAt: () => main.modifiedAt(),
			openWal: () => {
				const found = findSqliteWal(path);
				const wal = found === undefined ? undefined : this.#counted(openFile(found));
				this.#sqliteWal?.close();
				return (this.#sqliteWal = wal);
			},
		});
		return this.#kine;
	}

	/** Repeats `read` if the keys were compacted meanwhile. `read` must copy the changes that it keeps. */
	readKeys<T>(read: (store: KeyStore) => Promise<T>, signal: AbortSignal): Promise<T> {
		return this.#repeated(() => this.openKeys(signal, { reuse: true }), read);
	}

	/** The same for a SQLite database. */
	readKine<T>(read: (store: KineStore) => Promise<T>, signal: AbortSignal): Promise<T> {
		return this.#repeated(() => this.openKine(signal), read);
	}

	/** The current content of an etcd database. Its damages are separate until `take`. */
	database(options: ReadingOptions = {}): Database {
		if (this.isSqlite) {
			throw new ExpectedError(
				t(
					'{0} is a SQLite database, and this works only with the files of etcd. For the state.db of K3s, `quorum inspect PATH` has summary, keys, get, stats, diff and check.',
					this.databasePath,
				),
			);
		}
		const damages = new DamageLog();
		const database = openDatabase(this.file(this.databasePath), damages, options);
		if (!database) {
			if (this.file(this.databasePath).size === 0) {
				throw new ExpectedError(t('{0} is empty.', this.databasePath));
			}
			const why = damages.kept.map(({ message }) => message).join(' ');
			throw new ExpectedError(t('{0} is not an etcd database: {1}', this.databasePath, why));
		}
		return database;
	}

	/** The same, but throws if another program wrote the database. */
	etcdDatabase(options: ReadingOptions = {}): Database {
		const database = this.database(options);
		const names = database.buckets().map(({ text }) => text);
		if (!names.includes('key') && database.damages.count === 0) {
			throw new ExpectedError(
				t(
					'{0} is a bbolt file but not an etcd database: it has no bucket "key". Buckets found: {1}.',
					this.databasePath,
					names.join(', '),
				),
			);
		}
		return database;
	}

	/** Repeats `read` if etcd wrote to the file meanwhile. `read` must copy the entries that it keeps. */
	readDatabase<T>(
		read: (database: Database) => Promise<T>,
		{ follow = false, isEtcds = follow }: { readonly follow?: boolean; readonly isEtcds?: boolean } = {},
	): Promise<T> {
		const options = { reuse: true, follow };
		return this.#repeated(async () => (isEtcds ? this.etcdDatabase(options) : this.database(options)), read);
	}

	async #repeated<Opened extends Read, T>(
		open: () => Promise<Opened>,
		read: (opened: Opened) => Promise<T>,
	): Promise<T> {
		for (let attempt = 1; ; attempt++) {
			const opened = await open();
			const result = await read(opened);
			if (attempt === attempts || !opened.isMixed()) {
				this.take(opened);
				return result;
			}
			this.#kine = undefined;
		}
	}

	/** Adds the damages of a completed read. */
	take(read: Read, path = this.databasePath): void {
		this.isMixed ||= read.isMixed();
		this.takeDamages(read.damages, path);
		const { wal, lacksWal } = this.#kine?.file ?? {};
		if (wal?.damage) {
			this.add({ ...wal.damage, file: this.#sqliteWal?.path ?? path });
		}
		if (lacksWal && !this.notes.includes(describeMissingWal(path))) {
			this.notes.push(describeMissingWal(path));
		}
		if (this.#kine && !this.notes.includes(describeOpenJournal(path)) && hasOpenJournal(path)) {
			this.notes.push(describeOpenJournal(path));
		}
	}

	takeAll(other: Target): void {
		this.isMixed ||= other.isMixed;
		other.#damages.forEach(damage => this.add(damage));
		this.#uncounted += other.#uncounted;
		this.notes.push(...other.notes.filter(note => !this.notes.includes(note)));
	}

	takeDamages(damages: DamageLog, file: string): void {
		damages.kept.forEach(damage => this.add({ ...damage, file }));
		this.#uncounted += damages.count - damages.kept.length;
	}

	#without(folder: 'snap' | 'wal', sentence: string): string {
		const reasons = this.files.unreadable.filter(each => each.folder === folder).map(({ reason }) => reason);
		return [sentence, ...reasons].join(' ');
	}

	/** Throws if there is no WAL. */
	wal(): WalFile[] {
		if (this.files.wal.length === 0 && this.isSqlite) {
			throw new ExpectedError(
				t(
					'{0} is a SQLite database. Its WAL has pages, not raft entries. `keys --revisions` lists the writes.',
					this.databasePath,
				),
			);
		}
		if (this.files.wal.length === 0) {
			throw new ExpectedError(this.#without('wal', t('No WAL found in {0}.', this.path)));
		}
		return this.files.wal.flatMap(path => {
			const parsed = parseWalName(plainNameOf(path));
			return parsed ? [{ name: path, ...parsed, reader: this.file(path) }] : [];
		});
	}

	close(): void {
		this.#open.forEach(file => file.close());
		this.#sqliteWal?.close();
	}
}
