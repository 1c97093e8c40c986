import type { HostFile } from '../../model/host.ts';
import { yamlObjectOf } from '../etcd-setup.ts';
import type { HostFacts } from '../host-facts.ts';
import { modifiedAt } from './answers.ts';

/** A file that was read with its folder. */
export interface ListedFile {
	readonly subject: string;
	readonly text: string;
}

/** The configuration files of a host, in the order in which they are read. */
export class NodeFiles {
	readonly #files = new Map<string, HostFile>();
	readonly #facts: HostFacts;

	constructor(facts: HostFacts) {
		this.#facts = facts;
	}

	get all(): HostFile[] {
		return [...this.#files.values()];
	}

	get(path: string): HostFile | undefined {
		return this.#files.get(path);
	}

	keep(path: string, use: HostFile['use'], text: string | undefined): string | undefined {
		if (text !== undefined) {
			this.#files.set(path, { path, use, text, modifiedAt: modifiedAt(this.#facts, path) ?? 0 });
		}
		return text;
	}

	read(path: string, use: HostFile['use']): string | undefined {
		return this.keep(path, use, this.#facts.ask('config', path));
	}

	/** A YAML file with its drop-ins, of which the last one wins. */
	readSettings(path: string, dropIns: readonly ListedFile[], use: HostFile['use']): Settings {
		const texts = [this.read(path, use), ...dropIns.map(({ subject, text }) => this.keep(subject, use, text))];
		const configs = texts.map(yamlObjectOf);
		const field = (key: string): unknown => configs.map(each => each?.[key]).findLast(each => each !== undefined);
		return { isRead: Boolean(configs[0]), field, text: key => nonEmptyText(field(key)) };
	}
}

export interface Settings {
	/** Whether the main file could be read. */
	readonly isRead: boolean;
	field(key: string): unknown;
	text(key: string): string | undefined;
}

export function nonEmptyText(value: unknown): string | undefined {
	return typeof value === 'string' && value !== '' ? value : undefined;
}
