import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { ensureYamlParser } from '../../scripts/setup/yaml-parser.mjs';
import {
	assertReported,
	findingsIn,
	isInBlock,
	isSurelyRefused,
	someSlips,
	verdicts,
	type Slip,
} from '../support/yaml-slips.ts';

describe('syntax errors compared to the YAML parser of Kubernetes @release', function () {
	this.timeout(300_000);
	let refuses: (texts: readonly string[]) => boolean[];
	let refused: Slip[];
	let accepted: Slip[];

	before(async () => {
		const { file } = await ensureYamlParser();
		refuses = texts => {
			const output = execFileSync(file, { input: JSON.stringify(texts), encoding: 'utf8', timeout: 60_000 });
			return (JSON.parse(output) as string[]).map(error => error !== '');
		};
		// Other parsers read JSON and embedded YAML, and a slip at `{{`, or an open quote before it, can leave a placeholder for a
		// template. Lint then says that it could not check the file.
		const exposesPlaceholder = ({ text, line, name }: Slip) =>
			text
				.split('\n')
				.slice(line - 1, name.includes('quote') ? undefined : line)
				.some(each => each.includes('{{ '));
		// Only this key shows that Helm values are those of etcd. Without it, lint says that it found nothing to check.
		const hidesKind = ({ text, line, name }: Slip) =>
			name === 'stray dash' && text.split('\n')[line - 1] === '- extraEnvVars:';
		const isForParser = (slip: Slip) =>
			!slip.file.endsWith('.json') && !isInBlock(slip) && !exposesPlaceholder(slip) && !hidesKind(slip);
		const slips = await someSlips(Number(process.env['QUORUM_SLIPS'] ?? 1500), isForParser);
		const isRefused = refuses(slips.map(({ text }) => text));
		refused = slips.filter((_slip, index) => isRefused[index]);
		accepted = slips.filter((_slip, index) => !isRefused[index]);
	});

	it('reports each slip that it refuses', () => {
		assert.ok(refused.length > 800);
		assertReported(refused);
	});

	it('reports no syntax error for a slip that it accepts', () => {
		assert.ok(accepted.length > 200);
		const reported = accepted.filter(slip => findingsIn(slip).some(({ check }) => check === 'config/yaml-invalid'));
		assert.deepEqual(
			reported.map(({ name, file, line }) => `${name} in ${file}:${line}`),
			[],
		);
	});

	it('has the verdicts that the unit tests expect', async () => {
		const wrong = (texts: readonly string[], isRefused: boolean) =>
			refuses(texts).flatMap((verdict, index) => (verdict === isRefused ? [] : [texts[index]]));
		assert.deepEqual(
			wrong(
				verdicts.accepted.map(text => `${text}\n`),
				false,
			),
			[],
		);
		assert.deepEqual(
			wrong(
				verdicts.refused.map(text => `${text}\n`),
				true,
			),
			[],
		);
		assert.deepEqual(
			wrong(
				(await someSlips(Infinity, isSurelyRefused)).map(({ text }) => text),
				true,
			),
			[],
		);
	});
});
