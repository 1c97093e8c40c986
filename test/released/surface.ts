import { readFileSync } from 'node:fs';
import type { Command } from 'commander';
import { allChecks } from '../../src/app/checks-for.ts';
import { allCommands } from '../../src/cli/main.ts';
import { configChecks } from '../../src/config/checks/index.ts';
import { hostChecks } from '../../src/host/checks/index.ts';
import { logChecks } from '../../src/logs/checks/index.ts';
import { inputSchemaOf } from '../../src/mcp/tool.ts';
import { tools } from '../../src/mcp/tools/index.ts';
import { diskChecks } from '../../src/storage/checks/index.ts';

export type Names = Readonly<Record<string, readonly string[]>>;

interface JsonSchema {
	readonly $ref?: string;
	readonly const?: unknown;
	readonly enum?: readonly unknown[];
	readonly definitions?: Readonly<Record<string, JsonSchema>>;
	readonly properties?: Readonly<Record<string, JsonSchema>>;
	readonly items?: JsonSchema;
	readonly oneOf?: readonly JsonSchema[];
	readonly anyOf?: readonly JsonSchema[];
	readonly allOf?: readonly JsonSchema[];
}

interface Manifest {
	readonly name: string;
	readonly publisher: string;
	readonly contributes: {
		readonly configuration: readonly JsonSchema[];
		readonly commands: readonly { readonly command: string }[];
		readonly views: Readonly<Record<string, readonly { readonly id: string }[]>>;
		readonly customEditors: readonly { readonly viewType: string }[];
		readonly problemMatchers: readonly { readonly name: string }[];
	};
}

const { name, publisher, contributes } = JSON.parse(readFileSync('package.json', 'utf8')) as Manifest;

export const settings = new Map(contributes.configuration.flatMap(({ properties = {} }) => Object.entries(properties)));

/** The names that scripts, settings, comments and key bindings of users depend on, by group. */
export function surface(): Names {
	const checks = [...allChecks, ...hostChecks, ...configChecks, ...diskChecks, ...logChecks];
	const groups: Names = {
		...commandLineNames(),
		checks: checks.map(({ id }) => id),
		parameters: checks.flatMap(({ id, params }) => Object.keys(params).map(param => `${id}.${param}`)),
		reportFields: fieldsOf(JSON.parse(readFileSync('docs/report.schema.json', 'utf8')) as JsonSchema),
		editorCommands: contributes.commands.map(({ command }) => command),
		settings: [...settings].flatMap(([key, schema]) => [
			key,
			...(/severity|parameters/.test(key) ? [] : fieldsOf(schema, key)),
		]),
		editorIds: [
			`extension ${publisher}.${name}`,
			...Object.values(contributes.views).flatMap(views => views.map(({ id }) => `view ${id}`)),
			...contributes.customEditors.map(({ viewType }) => `editor ${viewType}`),
			...contributes.problemMatchers.map(matcher => `matcher ${matcher.name}`),
		],
		assistantTools: Object.values(tools).flatMap(tool => [
			`quorum_${tool.name}`,
			...fieldsOf(inputSchemaOf(tool) as JsonSchema, `quorum_${tool.name}`),
		]),
	};
	return Object.fromEntries(Object.entries(groups).map(([group, names]) => [group, [...new Set(names)].sort()]));
}

function commandLineNames(): Names {
	const commands = allCommands.flatMap(make =>
		commandsOf(
			make(() => undefined),
			'',
		),
	);
	const options = commands.flatMap(([path, command]) =>
		command.options.map(option => [`${path} ${option.long}`, option] as const),
	);
	const positional = commands.flatMap(([path, command]) =>
		command.registeredArguments.map(argument => [path, argument] as const),
	);
	return {
		commands: commands.map(([path]) => path),
		flags: options.map(([flag, { required }]) => (required ? `${flag} VALUE` : flag)),
		choices: [...options, ...positional].flatMap(([path, { argChoices = [] }]) =>
			argChoices.map(choice => `${path} ${choice}`),
		),
		variables: options.flatMap(([, { envVar }]) => envVar ?? []),
	};
}

function commandsOf(command: Command, parent: string): (readonly [string, Command])[] {
	const path = `${parent} ${command.name()}`.trim();
	return [[path, command], ...command.commands.flatMap(each => commandsOf(each, path))];
}

/** Paths of all fields of a JSON schema, and their fixed values. */
function fieldsOf(schema: JsonSchema, path = '', top = schema): string[] {
	if (schema.$ref) {
		return fieldsOf(top.definitions?.[schema.$ref.replace('#/definitions/', '')] ?? {}, path, top);
	}
	const { properties = {}, items, oneOf = [], anyOf = [], allOf = [] } = schema;
	return [
		...(schema.enum ?? ('const' in schema ? [schema.const] : [])).map(value => `${path}=${String(value)}`),
		...Object.entries(properties).flatMap(([key, inner]) => [
			`${path}.${key}`,
			...fieldsOf(inner, `${path}.${key}`, top),
		]),
		...(items ? fieldsOf(items, `${path}[]`, top) : []),
		...[...oneOf, ...anyOf, ...allOf].flatMap(inner => fieldsOf(inner, path, top)),
	];
}
