import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import type { Lead } from '../../src/model/shapes/lead-shape.ts';
import type { NodeFault } from './node-fault-recipes.ts';

/** A fault of cp3 that no rule knows. */
export interface UnknownFault extends NodeFault {
	readonly at: readonly [file: string, line: string];
	readonly error: RegExp;
	readonly setting: string;
}

export const unknownFaults: readonly UnknownFault[] = [
	{
		name: 'environment',
		title: 'a variable that the Go runtime rejects',
		because: /kube-apiserver/,
		make: `sed -i 's|^    image: .*|&\\n    env:\\n    - name: GOMEMLIMIT\\n      value: 4Gi|' $API`,
		until: 'logged kube-apiserver GOMEMLIMIT && sleep 25',
		at: ['/etc/kubernetes/manifests/kube-apiserver.yaml', 'GOMEMLIMIT'],
		error: /malformed GOMEMLIMIT/,
		setting: 'env GOMEMLIMIT',
	},
	{
		name: 'reservation',
		title: 'reserved CPUs that the node lacks',
		because: /kubelet/,
		make: `printf 'reservedSystemCPUs: "900"\\n' >>$KUBELET`,
		until: "kubelet_logged 'not a subset' && sleep 10",
		at: ['/var/lib/kubelet/config.yaml', 'reservedSystemCPUs'],
		error: /not a subset of online-cpus/,
		setting: 'reservedSystemCPUs',
	},
];

/** As after a join without the keys of the cluster. */
export const otherSigningKey: NodeFault = {
	name: 'signing-key',
	title: 'another service account key on one node',
	because: /service account key in .*sa\.pub.* on cp3 differs from that on cp1 and cp2/,
	make: 'openssl genrsa -out pki/sa.key 2048 2>/dev/null; openssl pkey -in pki/sa.key -pubout -out pki/sa.pub',
	until: 'works',
};

/** The first item of each lead is about the fault. */
export function assertLeads({ at: [file], error, setting }: UnknownFault, leads: readonly Lead[] = []): void {
	const [logged, differs, changed] = leads.map(({ items }) => items[0]);
	assert.deepEqual(
		leads.map(({ kind }) => kind),
		['error', 'difference', 'change'],
		JSON.stringify(leads),
	);
	assert.match(logged?.text ?? '', error);
	assert.match(logged?.text ?? '', /^\S+ on cp3 (?:reported|has started) \d+ times?/);
	assert.deepEqual([differs?.setting, differs?.nodes, differs?.peers], [setting, ['cp3'], ['cp1', 'cp2']]);
	assert.deepEqual([differs?.location?.file, differs?.peerFile], [`cp3:${file}`, `cp1:${file}`]);
	assert.equal(leads[1]?.total, 1);
	assert.ok(changed?.text.startsWith(file), changed?.text);
}

const archive = join(import.meta.dirname, '..', 'recordings', 'lab', 'leads.json.br');

/** Recordings of all three hosts, by the name of their fault. */
export const readLeadRecordings = (): Record<string, string> =>
	JSON.parse(brotliDecompressSync(readFileSync(archive)).toString());

export function saveLeadRecording(name: string, recording: string): void {
	const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
	writeFileSync(
		archive,
		brotliCompressSync(JSON.stringify({ ...readLeadRecordings(), [name]: recording }), { params }),
	);
}
