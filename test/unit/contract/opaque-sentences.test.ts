import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { replay } from '../../../src/app/runs/replay.ts';
import { setTranslations } from '../../../src/base/localize.ts';
import { defaultSettings, type Check } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/report.ts';
import { checks as etcdChecks } from '../../../src/etcd/checks/index.ts';
import { hostChecks } from '../../../src/host/checks/index.ts';
import { clusterChecks } from '../../../src/kubernetes/checks/index.ts';

/** By file, recordings in which a cause picks some findings of a check and leaves others. */
const sample: Readonly<Record<string, readonly string[]>> = {
	'recordings/lab/cluster-api.json.br': ['side-by-side', 'core-down', 'no-template', 'hook'],
	'recordings/lab/objects.json.br': ['secret-missing', 'class-missing', 'key-removed', 'webhook-and-two-other-faults'],
	'recordings/lab/nodes.json.br': ['disk-full', 'runtime', 'kubelet-certificate'],
	'recordings/lab/kubelet-stopped.json.gz': ['recording.json'],
	'recordings/lab/node-off.json.gz': ['recording.json'],
	'recordings/lab/registries.json.br': ['recording.json'],
	'fixtures/etcd-grades/recordings.json.br': ['busy-sign-in-for-each-request', 'busy-expired-lease-and-leader-paused'],
};

function readRecordings(file: string): Record<string, unknown> {
	const unpack = file.endsWith('.gz') ? gunzipSync : brotliDecompressSync;
	const content = JSON.parse(unpack(readFileSync(`test/${file}`)).toString());
	return content.facts ? { 'recording.json': content } : content;
}

/** All that a run decides, without its words. */
function judge(recording: string) {
	const { report } = replay(recording, { settings: defaultSettings, only: [] });
	return {
		crashed: report.crashed,
		findings: findingsOf(report).map(({ key, severity }) => `${severity} ${key}`),
		causes: report.causes?.map(({ cause, impact, isFallback, explains, steps }) => {
			return { cause, impact, isFallback, explains, steps: steps?.map(({ kind }) => kind) };
		}),
	};
}

/** A language without words, spaces or punctuation, in which the values come in reverse order. */
function translateToNumbers(): Record<string, string> {
	const known = new Map<string, string>();
	return new Proxy(
		{},
		{
			get(_, sentence: string) {
				const values = (sentence.match(/\{\d+\}/g) ?? []).reverse();
				known.set(sentence, known.get(sentence) ?? `¤${known.size}¤${values.map(each => `${each}¤`).join('')}`);
				return known.get(sentence);
			},
		},
	);
}

/** A message that is built again for a comparison is the same in any language, so those of findings also lose their values. */
function hideMessages(check: Check): () => void {
	const { run } = check;
	let count = 0;
	check.run = function* (...args) {
		for (const outcome of run.apply(check, args)) {
			yield outcome && 'message' in outcome ? { ...outcome, message: `¤${check.id}¤${count++}` } : outcome;
		}
	};
	return () => (check.run = run);
}

function judgeWithoutWords(recording: string): ReturnType<typeof judge> {
	const restores = [...etcdChecks, ...clusterChecks, ...hostChecks].map(hideMessages);
	setTranslations(translateToNumbers());
	try {
		return judge(recording);
	} finally {
		setTranslations({});
		restores.forEach(restore => restore());
	}
}

describe('A diagnosis whose sentences are opaque', () => {
	for (const [file, names] of Object.entries(sample)) {
		it(`has the same findings, causes and folding in ${file}`, () => {
			const recordings = readRecordings(file);
			for (const name of names) {
				const recording = typeof recordings[name] === 'string' ? recordings[name] : JSON.stringify(recordings[name]);
				const expected = judge(recording);
				assert.notDeepEqual(expected.causes, [], name);
				assert.deepEqual({ name, ...judgeWithoutWords(recording) }, { name, ...expected });
			}
		});
	}
});
