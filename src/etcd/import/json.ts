import { ExpectedError } from '../../base/errors.ts';
import { parseExactJson } from '../../base/formats/exact-json.ts';
import { isObject } from '../../base/shapes.ts';
import { t } from '../../base/localize.ts';

/** Reads fields of an imported JSON value: missing fields are empty; wrong types throw. */
export class Json {
	readonly #value: unknown;
	readonly #path: string;

	constructor(value: unknown, path = '') {
		this.#value = value;
		this.#path = path;
	}

	/** Integers that a double cannot represent become bigints, so that 64-bit IDs stay exact. */
	static parse(text: string): Json {
		try {
			return new Json(parseExactJson(text));
		} catch {
			throw new ExpectedError(t('the JSON is not valid. It may be truncated or mixed with other output.'));
		}
	}

	get isObject(): boolean {
		return isObject(this.#value);
	}

	/** Field names; empty for other values. */
	get keys(): readonly string[] {
		return isObject(this.#value) ? Object.keys(this.#value) : [];
	}

	has(name: string): boolean {
		return this.at(name).#value !== undefined;
	}

	/** `null` counts as missing. Case is ignored: etcdctl 3.5 writes `clientURLS` instead of `clientURLs`. */
	at(name: string): Json {
		const own = isObject(this.#value) ? this.#value : {};
		const key = name in own ? name : Object.keys(own).find(each => each.toLowerCase() === name.toLowerCase());
		const value = key === undefined ? undefined : own[key];
		return new Json(value === null ? undefined : value, this.#path === '' ? name : `${this.#path}.${name}`);
	}

	list(name: string): readonly Json[] {
		return this.at(name).items();
	}

	items(): readonly Json[] {
		if (this.#value === undefined) {
			return [];
		}
		if (!Array.isArray(this.#value)) {
			throw this.#stranger();
		}
		return this.#value.map((item: unknown, index) => new Json(item, `${this.#path}[${index}]`));
	}

	text(name: string): string {
		const field = this.at(name);
		if (field.#value === undefined) {
			return '';
		}
		if (typeof field.#value !== 'string') {
			throw field.#stranger();
		}
		return field.#value;
	}

	texts(name: string): string[] {
		return this.list(name).map(item => {
			if (typeof item.#value !== 'string') {
				throw item.#stranger();
			}
			return item.#value;
		});
	}

	/** A string or a list of strings: tools differ. */
	textOrTexts(name: string): string[] {
		return typeof this.at(name).#value === 'string' ? [this.text(name)] : this.texts(name);
	}

	number(name: string): number {
		const field = this.at(name);
		const value = field.#value ?? 0;
		if (typeof value !== 'number' && typeof value !== 'bigint') {
			throw field.#stranger();
		}
		return Number(value);
	}

	bool(name: string): boolean {
		const field = this.at(name);
		if (field.#value !== undefined && typeof field.#value !== 'boolean') {
			throw field.#stranger();
		}
		return field.#value ?? false;
	}

	/** A 64-bit ID in hexadecimal; empty if not reported. etcdctl writes decimal numbers, or strings with `--hex`. */
	id(name: string): string {
		const field = this.at(name);
		const value = field.#value ?? 0;
		if (typeof value === 'string' && /^[0-9a-f]*$/i.test(value)) {
			return value.toLowerCase().replace(/^0+(?=.)/, '');
		}
		if ((typeof value !== 'number' && typeof value !== 'bigint') || value < 0) {
			throw field.#stranger();
		}
		return value.toString(16);
	}

	/** The value without conversion, to test its type. */
	raw(): unknown {
		return this.#value;
	}

	#stranger(): ExpectedError {
		return new ExpectedError(t('"{0}" has an unexpected type.', this.#path || t('top level')));
	}
}
