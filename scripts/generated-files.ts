import { readFile } from 'node:fs/promises';
import { format, resolveConfig } from 'prettier';
import { configChecks } from '../src/config/checks/index.ts';
import { diskChecks } from '../src/storage/checks/index.ts';
import { checks as liveChecks } from '../src/etcd/checks/index.ts';
import { clusterChecks } from '../src/kubernetes/checks/index.ts';
import { hostChecks } from '../src/host/checks/index.ts';
import { logChecks } from '../src/logs/checks/index.ts';
import type { Cause } from '../src/engine/cause.ts';
import { type Check } from '../src/engine/check.ts';
import { inputSchemaOf, type Tool } from '../src/mcp/tool.ts';
import { tools } from '../src/mcp/tools/index.ts';
import { severities } from '../src/model/finding.ts';
import { etcdSchema, kubeadmSchema } from '../src/config/schema/json-schema.ts';
import { causes as etcdCauses } from '../src/causes/etcd/index.ts';
import { clusterCauses } from '../src/causes/index.ts';
import { logCauses } from '../src/causes/of-logs.ts';
import { causesPage, readCauseSources } from './causes-page.ts';
import { checksPage, chinese, english } from './checks-page.ts';
import { cliPage } from './cli-page.ts';
import { catalogOf } from './words.ts';
import { settingNames, settingNamesPath } from './setting-names.ts';

/**
 * Path and text of every file that is generated from the checks and the tables: the settings and the tools in package.json, the
 * descriptions of settings, the pages of all checks and causes, and the JSON schemas.
 */
export async function generatedFiles(): Promise<ReadonlyMap<string, string>> {
	const manifest = await manifestText();
	const words = await Promise.all([wordsText('package.nls.json'), wordsText('package.nls.zh-cn.json', 'zh-cn')]);
	return new Map([
		['package.json', manifest],
		['package.nls.json', words[0]],
		['package.nls.zh-cn.json', words[1]],
		['docs/checks.md', await checksPage(checks, english)],
		['l10n/checks.zh-cn.md', await checksPage(checks, chinese())],
		['docs/causes.md', await pretty(causesPage(causes, readCauseSources()), 'docs/causes.md')],
		['docs/cli.md', cliPage()],
		[settingNamesPath, settingNames()],
		['schemas/etcd.json', await schemaText('schemas/etcd.json', etcdSchema({ strict: false }))],
		['schemas/kubeadm.json', await schemaText('schemas/kubeadm.json', kubeadmSchema({ strict: false }))],
	]);
}

/** Paths of generated files whose text is out of date. */
export async function staleFiles(lists: ReadonlyMap<string, string>): Promise<string[]> {
	const stale: string[] = [];
	for (const [path, text] of [...lists, ...(await generatedFiles())]) {
		if ((await readIfThere(path)) !== text) {
			stale.push(path);
		}
	}
	return stale;
}

export const checks: readonly Check[] = [
	...liveChecks,
	...clusterChecks,
	...hostChecks,
	...configChecks,
	...diskChecks,
	...logChecks,
];

const causes: readonly Cause[] = [...etcdCauses, ...clusterCauses, ...logCauses];

type Json = Record<string, unknown>;

const parametersOf = (check: Check) =>
	Object.entries(check.params).map(([name, param]) => ({ id: `${check.id}.${name}`, ...param }));

async function manifestText(): Promise<string> {
	const manifest = JSON.parse(await readFile('package.json', 'utf8')) as {
		contributes: { configuration: { title: string; properties: Json }[]; languageModelTools: Json[] };
	};
	const section = manifest.contributes.configuration.find(({ title }) => title === '%settings.checks.title%');
	if (!section) {
		throw new Error('package.json has no section of settings for checks.');
	}
	section.properties = { 'quorum.severity': severitySetting(), 'quorum.parameters': parameterSetting() };
	manifest.contributes.languageModelTools = Object.values(tools).map(languageModelTool);
	return pretty(JSON.stringify(manifest), 'package.json');
}

/** The tools of `quorum mcp`, as the editor offers them to its own assistant. A browser without a server has no connections. */
function languageModelTool(tool: Tool): Json {
	return {
		name: `quorum_${tool.name}`,
		displayName: `%tool.${tool.name}%`,
		toolReferenceName: `quorum_${tool.name}`,
		canBeReferencedInPrompt: true,
		modelDescription: tool.description,
		inputSchema: inputSchemaOf(tool),
		when: '!isWeb || remoteName',
	};
}

function severitySetting(): Json {
	return {
		...objectSetting(1, '%setting.severity%'),
		properties: Object.fromEntries(
			checks.map(({ id }) => [
				id,
				{ type: 'string', enum: [...severities, 'off'], markdownDescription: `%severity.${id}%` },
			]),
		),
	};
}

function parameterSetting(): Json {
	return {
		...objectSetting(2, '%setting.parameters%'),
		properties: Object.fromEntries(
			checks
				.flatMap(parametersOf)
				.map(({ id }) => [id, { type: 'number', minimum: 0, markdownDescription: `%parameter.${id}%` }]),
		),
	};
}

function objectSetting(order: number, description: string): Json {
	return {
		type: 'object',
		scope: 'window',
		order,
		default: {},
		additionalProperties: false,
		markdownDescription: description,
	};
}

/** Keeps handwritten texts. Texts about checks are generated, in Chinese from the translations. */
async function wordsText(path: string, language?: string): Promise<string> {
	const catalog = language ? catalogOf() : {};
	const say = (text: string) => catalog[text] ?? text;
	const written = Object.entries(await jsonOf(path)).filter(([key]) => !/^(severity|parameter)\./.test(key));
	const made = checks.flatMap(check => [
		[`severity.${check.id}`, `${say(check.title)} (${check.severity})`],
		...parametersOf(check).map(param => [
			`parameter.${param.id}`,
			`${say(param.description)} (${param.unit}, ${param.default})`,
		]),
	]);
	return pretty(JSON.stringify(Object.fromEntries([...written, ...made])), path);
}

/** JSON schemas for other editors. They are not strict, because our rules report the problems. */
function schemaText(path: string, schema: object): Promise<string> {
	return pretty(JSON.stringify(schema), path);
}

async function pretty(text: string, path: string): Promise<string> {
	return format(text, { ...(await resolveConfig(path)), filepath: path });
}

async function jsonOf(path: string): Promise<Json> {
	return JSON.parse((await readIfThere(path)) ?? '{}') as Json;
}

async function readIfThere(path: string): Promise<string | undefined> {
	try {
		return await readFile(path, 'utf8');
	} catch (error) {
		if (Object(error).code === 'ENOENT') {
			return undefined;
		}
		throw error;
	}
}
