import tseslint from 'typescript-eslint';

/**
 * The folders of src in order of dependency: a folder imports only from itself and from rows above it. `packages` are the npm
 * packages that it may import, besides valibot. `node` names the folders or files that may use Node modules, `process` and the clock.
 */
const layers = [
	{ name: 'base', packages: ['yaml', 'tar-stream', 'yauzl', 'xz-decompress', 'lossless-json'], node: ['base/node'] },
	{ name: 'model', packages: [], node: [] },
	{ name: 'procedures', packages: [], node: [] },
	{ name: 'engine', packages: [], node: [] },
	{ name: 'net', packages: ['socks', '@peculiar/x509', 'reflect-metadata/lite'], node: ['net'] },
	{
		name: 'etcd',
		packages: ['jsonc-parser', 'etcd3', 'cockatiel', 'protobufjs', '@grpc/grpc-js'],
		node: ['etcd/client'],
	},
	{ name: 'logs', packages: [], node: ['logs/log-{source,of}.ts'] },
	{ name: 'report', packages: [], node: [] },
	{
		name: 'config',
		packages: ['yaml', 'jsonc-parser', 'toml-eslint-parser', 'rfc6902', 'picomatch'],
		node: ['config/node'],
	},
	{ name: 'storage', packages: ['hash-wasm'], node: ['storage/node', 'storage/inspect'] },
	{ name: 'host', packages: [], node: ['host/node'] },
	{ name: 'kubernetes', packages: ['ws'], node: ['kubernetes/client'], not: ['storage'] },
	{ name: 'causes', packages: [], node: [], not: ['storage', 'report'] },
	{ name: 'connect', packages: [], node: ['connect'] },
	{ name: 'backup', packages: ['@noble/ciphers/salsa\\.js'], node: ['backup/node'] },
	{ name: 'keys', packages: [], node: ['keys'] },
	{ name: 'saved', packages: ['js-yaml'], node: ['saved/node'] },
	{ name: 'app', packages: [], node: ['app'] },
	{ name: 'operations', packages: ['@kubernetes/client-node'], node: ['operations/run'] },
	{ name: 'mcp', packages: ['@modelcontextprotocol/server(/stdio)?'], node: ['mcp'] },
	{ name: 'cli', packages: ['commander'], node: ['cli'] },
	{ name: 'vscode', packages: ['vscode'], node: ['vscode'], not: ['cli'] },
	{ name: 'webview', packages: ['uplot'], node: [], not: ['vscode', 'cli'] },
];

/** Matches imports that are neither relative nor allowed in the layer. */
function otherPackages(packages, node) {
	const allowed = ['valibot', ...packages, ...(node ? ['node:[a-z0-9_/]+'] : [])];
	return `^(?!\\.{1,2}/)(?!(${allowed.join('|')})$)`;
}

/** Reports the syntax that its options select. */
const forbidSyntax = {
	meta: { schema: false },
	create: context =>
		Object.fromEntries(
			context.options.map(({ selector, message }) => [selector, node => context.report({ node, message })]),
		),
};

/** Each guard is a rule of its own, because a later block replaces the options that an earlier one gave to the same rule. */
const guards = [
	'layers',
	'clock',
	'file-modules',
	'workspace-files',
	'prompts',
	'terminal',
	'flags',
	'certificates',
	'sentences',
];

const anyImport =
	':matches(ImportDeclaration, ExportNamedDeclaration, ExportAllDeclaration, ImportExpression, TSImportType)';

/** Selects static, dynamic and type imports of the modules that match a regular expression. */
function importOf(pattern) {
	return `${anyImport} > Literal.source[value=/${pattern.replaceAll('/', '\\x2f')}/]`;
}

function importRule({ name, packages, not = [] }, index, node) {
	const forbidden = [...layers.slice(index + 1).map(layer => layer.name), ...not];
	return [
		'error',
		...forbidden.map(other => ({
			selector: importOf(`^(\\.\\./)+${other}/`),
			message: `${name}/ does not import from ${other}/.`,
		})),
		{ selector: importOf(otherPackages(packages, node)), message: `${name}/ does not use this package.` },
		{
			selector: importOf('^node:child_process$'),
			message: 'Use startProgram: it starts nothing in an untrusted workspace.',
		},
		{ selector: "ImportExpression[source.type!='Literal']", message: 'Import a fixed path, which lint can check.' },
	];
}

/** Rules of one layer: pure everywhere except in the places that `node` names. */
function layerRules(layer, index) {
	const { name, node } = layer;
	return [
		{
			files: [`src/${name}/**/*.ts`],
			rules: {
				'quorum/layers': importRule(layer, index, false),
				'no-restricted-globals': ['error', 'process', 'Buffer', 'setTimeout', 'fetch', 'console'],
				'quorum/clock': [
					'error',
					{ selector: "NewExpression[callee.name='Date'][arguments.length=0]", message: 'The clock is a fact.' },
					{
						selector: "MemberExpression[object.name=/^(Date|performance)$/][property.name='now']",
						message: 'The clock is a fact.',
					},
				],
			},
		},
		...node.map(place => ({
			files: [place.endsWith('.ts') ? `src/${place}` : `src/${place}/**/*.ts`],
			rules: {
				'quorum/layers': importRule(layer, index, true),
				'no-restricted-globals': 'off',
				'quorum/clock': 'off',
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

/** An expression that names the value of a flag: `flags[…]`, `flagsOf(…)[…]`, or the text of a setting. */
const flagValue = `:matches(${[
	'MemberExpression[computed=true]:matches([object.name="flags"], [object.property.name="flags"], [object.callee.name=/[fF]lags(Of)?$/])',
	'MemberExpression[property.name="text"]:matches([object.name="setting"], [object.callee.name="settingOf"])',
].join(', ')})`;

const translation = 'CallExpression[callee.name="t"]';

/**
 * One guarded way through each boundary. The files in `ignores` are those ways, and the few with a need of their own: databases
 * that are read in place, unpacked copies, journals that are appended to, and locks.
 */
const boundaries = [
	{
		files: ['src/**/*.ts'],
		ignores: [
			'src/base/node/{read,write}-file.ts',
			'src/base/node/private-folder.ts',
			'src/storage/node/reader.ts',
			'src/operations/run/{journals,plan-lock}.ts',
			'src/config/parse/limits.ts',
		],
		rules: {
			'quorum/file-modules': [
				'error',
				{
					selector: 'ImportExpression[source.value=/^(node:(?!module$)|yaml$)/]',
					message: 'Import its functions by name. Lint checks only these, and a chunk of the build exports none.',
				},
				{
					selector: 'CallExpression[callee.name=/^(read|open)dir(Sync)?$/] Property[key.name="recursive"]',
					message: 'Walk folders with base/node/walk-folder.ts: Node.js follows links in a circle.',
				},
			],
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
			'quorum/workspace-files': [
				'error',
				{
					selector: "MemberExpression[object.property.name='fs'][property.name=/^(read|write)File$/]",
					message: 'Use read-uri.ts and write-uri.ts.',
				},
			],
		},
	},
	{
		files: ['src/vscode/**/*.ts'],
		rules: {
			'quorum/prompts': [
				'error',
				{
					selector:
						"CallExpression[callee.property.name=/^show(QuickPick|InputBox)$/]:not(:has(Property[key.name='ignoreFocusOut']))",
					message: 'Set ignoreFocusOut: after the command palette, a page can take the focus and close the prompt.',
				},
			],
		},
	},
	{
		files: ['src/*/**/*.ts'],
		ignores: ['src/base/formats/go-values.ts'],
		rules: {
			'quorum/flags': [
				'error',
				...[
					`BinaryExpression[right.value=/^(true|false)$/][right.raw=/^'/]:has(${flagValue})`,
					`CallExpression[callee.name=/^(Number|BigInt|parse(Int|Float|Duration))$/]:has(${flagValue})`,
					'Literal[regex.pattern=/\\b([1t]\\|true|true\\|[1t]|[0f]\\|false|false\\|[0f])\\b|\\[(1t|01tT)/i]',
				].map(selector => ({ selector, message: 'Parse a flag with model/flags.ts or base/formats/go-values.ts.' })),
			],
		},
	},
	{
		files: ['src/*/**/*.ts'],
		ignores: ['src/model/certificate-age.ts'],
		rules: {
			'quorum/certificates': [
				'error',
				{
					selector: `:matches(CallExpression[callee.object.name='Date'], NewExpression[callee.name='Date']):has(Identifier[name=/^not(After|Before)$/])`,
					message: 'Judge the age of a certificate with model/certificate-age.ts.',
				},
			],
		},
	},
	{
		files: ['src/**/*.ts'],
		rules: {
			'quorum/sentences': [
				'error',
				...[
					`BinaryExpression[operator=/^[=!]==$/] > ${translation}`,
					`SwitchCase > ${translation}.test`,
					`CallExpression[callee.property.name=/^(includes|(starts|ends)With|(i|lastI)ndexOf|has|get|test|exec)$/] > ${translation}.arguments`,
					`MemberExpression[property.name=/^(includes|(starts|ends)With|(i|lastI)ndexOf|match|search)$/] > ${translation}.object`,
				].map(selector => ({
					selector,
					message: 'A translated sentence is only shown. Compare data or a typed field.',
				})),
			],
		},
	},
	{
		files: ['src/*/**/*.ts'],
		ignores: ['src/cli/print.ts', 'src/net/ssh/askpass.ts', 'src/vscode/**'],
		rules: {
			'quorum/terminal': [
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
		files: ['**/*.{ts,mjs,cjs}'],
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
		plugins: { quorum: { rules: Object.fromEntries(guards.map(name => [name, forbidSyntax])) } },
		rules: { 'no-console': 'error' },
	},
	{
		// Plans and lint rules tend to grow by one branch for each case.
		files: ['src/{operations,config/checks,config/schema}/**/*.ts'],
		rules: { complexity: ['error', 20] },
	},
	...layers.flatMap(layerRules),
	...boundaries,
);
