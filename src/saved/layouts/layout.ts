/** The parts of a path that a row can name, as in `{namespace}/{pod}/logs.txt`. */
export type Field =
	'node' | 'unit' | 'namespace' | 'pod' | 'container' | 'group' | 'resource' | 'command' | 'run' | 'previous' | 'rest';

export type Fields = { readonly [Name in Field]?: string };

/**
 * - `list`: all objects of a resource, in one namespace or in all. `member`: one of all, each in its own file. `objects`: some.
 * - `log`; `copy`: a log that may also be at another path. `containers`: the logs of a pod, one after the other.
 * - `output`: of a command about a machine or etcd. `file`: of a machine, at `/{rest}`. `text`: its content decides.
 * - `time`: begins with the time of collection. `hostname`: names the node of the whole bundle.
 */
export type Role =
	| 'list'
	| 'member'
	| 'objects'
	| 'log'
	| 'copy'
	| 'containers'
	| 'output'
	| 'file'
	| 'text'
	| 'time'
	| 'hostname'
	| 'skip';

/**
 * The path is a regular expression in which `.` is a dot, `*` is any name, `**` any path, and `{field}` a field. `fixed` has
 * the fields that the path lacks, and can use the others.
 */
export type Row = readonly [role: Role, path: string, fixed?: Fields];

/** Where a tool puts what. The first row that matches a file applies. A file without a row is recognized by its content. */
export interface Layout {
	/** The tool or its command. */
	readonly name: string;
	/** A path that only this tool writes. The folder that has it is the root of all rows. */
	readonly mark: string;
	readonly rows: readonly Row[];
	/** The tool works only there. */
	readonly distribution?: 'talos' | 'openshift';
	/** Large or secret paths, at any depth, that are not even unpacked. */
	readonly unwanted?: string;
	/** How to get what such a bundle can lack, if the usual command does not work on its platform. */
	readonly collects?: { readonly [Part in 'objects' | 'etcd' | 'host']?: string };
}

const name = String.raw`[a-z\d][a-z\d.-]{0,252}?`;

const patterns: Readonly<Record<Field, string>> = {
	node: '[^/]{1,253}?',
	unit: String.raw`[\w.@-]{1,100}?`,
	namespace: String.raw`[a-z\d][a-z\d-]{0,62}?`,
	pod: name,
	container: name,
	group: name,
	resource: String.raw`[a-z][a-z\d-]{0,62}?`,
	command: '[^/]{1,255}?',
	run: String.raw`\d{1,9}`,
	previous: String.raw`[-_.]?(?:previous|exited|1)`,
	rest: '.{1,1000}',
};

/** `{field=a|b}` limits the values of a field. */
export function compilePath(path: string, depth: 'root' | 'anywhere'): RegExp {
	const source = path.replace(/\{([a-z]+)(?:=([^}]+))?\}|\*\*?|\./g, (token, field?: Field, values?: string) => {
		if (field !== undefined) {
			return `(?<${field}>${values ?? patterns[field]})`;
		}
		return token === '.' ? String.raw`\.` : token === '*' ? '[^/]{0,255}' : '.{1,1000}';
	});
	return new RegExp(`${depth === 'root' ? '^' : '(?<=^|/)'}(?:${source})$`);
}
