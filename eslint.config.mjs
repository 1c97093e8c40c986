import tseslint from 'typescript-eslint';
import { noImportCycles } from './scripts/import-cycles.ts';

/**
 * The folders of src in order of dependency: a folder imports only from itself and from rows above it. `packages` are the npm
 * packages that it may import. `node` names the folders that may use Node modules, `process` and the clock.
 */
const layers = [
	{ name: 'base', packages: [], node: ['base/node'] },
	{ name: 'model', packages: [], node: [] },
	{ name: 'engine', packages: [], node: [] },
	{
		name: 'etcd',
		packages: ['jsonc-parser', 'lossless-json', 'etcd3', 'cockatiel', '@grpc/grpc-js(/build/src/transport\\.js)?'],
		node: ['etcd/client'],
	},
	{ name: 'report', packages: [], node: [] },
	{ name: 'config', packages: ['yaml'], node: ['config/node'] },
	{ name: 'storage', packages: ['hash-wasm'], node: ['storage/node', 'storage/logs', 'storage/inspect'] },
	{ name: 'kubernetes', packages: ['ws'], node: ['kubernetes/client'] },
	{ name: 'app', packages: [], node: ['app'] },
	{ name: 'operations', packages: ['@kubernetes/client-node/dist/[a-z/]+\\.js'], node: ['operations/run'] },
	{ name: 'mcp', packages: ['@modelcontextprotocol/sdk/[a-z/]+\\.js'], node: ['mcp'] },
	{ name: 'cli', packages: ['commander'], node: ['cli'] },
	{ name: 'vscode', packages: ['vscode'], node: ['vscode'], not: ['cli'] },
];

/** Matches imports that are neither relative nor allowed in the layer. */
function otherPackages(packages, node) {
	const allowed = [...packages, ...(node ? ['node:[a-z0-9_/]+'] : [])];
	return allowed.length === 0 ? '^(?!\\.{1,2}/)' : `^(?!\\.{1,2}/)(?!(${allowed.join('|')})$)`;
}

function importRule({ name, packages, not = [] }, index, node) {
	const forbidden = [...layers.slice(index + 1).map(layer => layer.name), ...not];
	return {
		'no-restricted-imports': [
			'error',
			{
				patterns: [
					...forbidden.map(other => ({
						regex: `^(\\.\\./)+${other}/`,
						message: `${name}/ does not import from ${other}/.`,
					})),
					{ regex: otherPackages(packages, node), message: `${name}/ does not use this package.` },
					{ regex: '^node:child_process$', message: 'Use startProgram: it starts nothing in an untrusted workspace.' },
				],
			},
		],
	};
}

/** Rules of one layer: pure everywhere except in the folders that `node` names. */
function layerRules(layer, index) {
	const { name, node } = layer;
	return [
		{
			files: [`src/${name}/**/*.ts`],
			rules: {
				...importRule(layer, index, false),
				'no-restricted-globals': ['error', 'process', 'Buffer', 'setTimeout', 'fetch', 'console'],
				'no-restricted-syntax': [
					'error',
					{ selector: "NewExpression[callee.name='Date'][arguments.length=0]", message: 'The clock is a fact.' },
					{ selector: "MemberExpression[object.name='Date'][property.name='now']", message: 'The clock is a fact.' },
				],
			},
		},
		...node.map(folder => ({
			files: [`src/${folder}/**/*.ts`],
			rules: {
				...importRule(layer, index, true),
				'no-restricted-globals': 'off',
				'no-restricted-syntax': 'off',
			},
		})),
	];
}

const readers = ['readFile', 'readFileSync', 'createReadStream', 'open', 'openSync'];
const writers = [
	'copyFile',
	'copyFileSync',
	'cp',
	'cpSync',
	'truncate',
	'truncateSync',
	'promises',
	'writeFile',
	'writeFileSync',
	'appendFile',
	'appendFileSync',
	'createWriteStream',
	'rename',
	'renameSync',
];

/**
 * One guarded way through each boundary. The files in `ignores` are those ways, and the few with a need of their own: databases
 * that are read in place, journals that are appended to, locks, and the cache of compiled code.
 */
const boundaries = [
	{
		files: ['src/**/*.ts'],
		ignores: [
			'src/base/node/{read,write}-file.ts',
			'src/storage/node/reader.ts',
			'src/operations/run/{journals,plan-lock}.ts',
			'src/cli/kept-code.ts',
			'src/config/parse/limits.ts',
		],
		rules: {
			'@typescript-eslint/no-restricted-imports': [
				'error',
				...['node:fs', 'node:fs/promises'].flatMap(name => [
					{ name, importNames: readers, message: 'Read files with base/node/read-file.ts.' },
					{ name, importNames: writers, message: 'Write files with base/node/write-file.ts.' },
				]),
				{
					name: 'yaml',
					importNames: ['parse', 'parseDocument', 'parseAllDocuments'],
					message: 'Parse YAML with config/parse/limits.ts.',
				},
			],
		},
	},
	{
		files: ['src/vscode/**/*.ts'],
		ignores: ['src/vscode/{read,write}-uri.ts'],
		rules: {
			'no-restricted-syntax': [
				'error',
				{
					selector: "MemberExpression[object.property.name='fs'][property.name=/^(read|write)File$/]",
					message: 'Use read-uri.ts and write-uri.ts.',
				},
			],
		},
	},
	{
		files: ['src/*/**/*.ts'],
		ignores: ['src/cli/print.ts', 'src/operations/run/ssh/askpass.ts', 'src/vscode/**'],
		rules: {
			'no-restricted-syntax': [
				'error',
				{
					selector: "MemberExpression[object.property.name=/^std(out|err)$/][property.name='write']",
					message: 'Print with print.ts.',
				},
				{
					selector:
						"CallExpression[callee.name!='addAbortSignal'] > MemberExpression[object.name='process'][property.name='stdin']",
					message: 'Read standard input with base/node/read-file.ts.',
				},
			],
		},
	},
];

export default tseslint.config(
	{ ignores: ['dist', 'out', 'node_modules'] },
	...tseslint.configs.recommended,
	{
		files: ['**/*.ts'],
		rules: {
			'@typescript-eslint/no-explicit-any': 'error',
			'@typescript-eslint/no-non-null-assertion': 'error',
			'@typescript-eslint/consistent-type-imports': ['error', { disallowTypeAnnotations: false }],
			'@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
			'no-empty': ['error', { allowEmptyCatch: false }],
			eqeqeq: 'error',
			'no-console': 'off',
		},
	},
	{
		files: ['src/**/*.ts'],
		plugins: { quorum: { rules: { 'no-import-cycles': noImportCycles } } },
		rules: { 'no-console': 'error', 'quorum/no-import-cycles': 'error' },
	},
	...layers.flatMap(layerRules),
	...boundaries,
);
