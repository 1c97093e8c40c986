import assert from 'node:assert/strict';
import { basename } from 'node:path';
import { caseTexts, explainLines, inspectTexts, ledger } from '../support/case-texts.ts';

type Inspected = Awaited<ReturnType<typeof inspectTexts>>;

const healthyPod = [
	'$ kubectl get pods -n garden',
	'NAME                     READY   STATUS    RESTARTS   AGE',
	'roses-7c5ddbdf54-x2k8q   1/1     Running   0          3d',
];

const healthyDisk = [
	'$ df -h',
	'Filesystem      Size  Used Avail Use% Mounted on',
	'/dev/sda1        40G   12G   26G  32% /',
];

/** Each way to join a text with an output, whose first line is its prompt. */
function join(file: string, lines: readonly string[], output: readonly string[]): Record<string, string[]> {
	const bare = output.slice(1);
	return {
		below: [...lines, ...output],
		above: [...output, ...lines],
		'below, without a prompt': [...lines, ...bare],
		'above, without a prompt': [...bare, ...lines],
		'above the prompt of the text': [...output, `$ cat ${file}`, ...lines],
	};
}

function assertKept(alone: Inspected, { code, causes, report }: Inspected, way: string): void {
	// The journal of a unit is then judged with its host, whose cause has another ID.
	assert.equal(causes.length, alone.causes.length, JSON.stringify([way, alone.causes, causes]));
	if (alone.report.summary !== 'No known cause.') assert.equal(code, alone.code, `${way}: ${report.summary}`);
}

const results = new Map<string, Inspected>();

async function inspectAlone(file: string, lines: readonly string[]): Promise<Inspected> {
	const key = [file, ...lines].join('\n');
	const result = results.get(key) ?? (await inspectTexts({ [basename(file)]: lines }));
	results.set(key, result);
	return result;
}

/** kubectl cannot connect in these, so its later answer is a reason to set the error aside. */
const failedConnection =
	/^(?:The connection to the server|Unable to connect to the server|error: You must be logged in)/;

describe('A healthy pod of an unrelated application', () => {
	for (const { name, file, lines } of caseTexts) {
		it(`removes no cause and gives no all-clear: ${name}`, async () => {
			const own = { [basename(file)]: lines };
			const alone = await inspectAlone(file, lines);
			const after = await inspectTexts({ ...own, 'garden.txt': healthyPod });
			const before = await inspectTexts({ 'garden.txt': healthyPod.slice(1), ...own });
			assertKept(alone, after, 'as a second file');
			assert.deepEqual([before.code, before.causes], [after.code, after.causes]);
			for (const [way, joined] of Object.entries(join(basename(file), lines, healthyPod))) {
				const result = await explainLines(basename(file), joined);
				if (result.report.notes?.some(note => note.startsWith('Set aside, because a later command succeeded'))) {
					assert.ok(way.startsWith('below') && lines.some(line => failedConnection.test(line)), way);
				} else {
					assertKept(alone, result, way);
				}
			}
		});
	}
});

describe('The output about a disk with free space', () => {
	for (const { name, file, lines } of caseTexts) {
		it(`removes no cause and gives no all-clear: ${name}`, async () => {
			const alone = await inspectAlone(file, lines);
			const after = await inspectTexts({ [basename(file)]: lines, 'disk.txt': healthyDisk });
			// With the disk, the program is named with its host.
			const listTitles = ({ report }: Inspected) => report.causes.map(({ title }) => title.split(': ').at(-1));
			assert.deepEqual(listTitles(after), listTitles(alone));
			assert.ok(alone.code === 0 || after.code !== 0, after.report.summary);
			for (const [way, joined] of Object.entries(join(basename(file), lines, healthyDisk))) {
				const result = await explainLines(basename(file), joined);
				// Directly below a table, it is not read. Without another fault, the report must say so: the disk could be full.
				const isUnread = result.report.notes?.some(note => note.includes('this output was not read'));
				const isBelowTable = way === 'below, without a prompt' && alone.code === 0 && isUnread;
				assertKept(isBelowTable ? { ...alone, code: 2 } : alone, result, way);
			}
		});
	}
});

describe('The log of another program, with an error that no rule knows,', () => {
	for (const { name, file, lines } of caseTexts) {
		it(`is in the report, and removes no cause: ${name}`, async () => {
			const own = { [basename(file)]: lines };
			const alone = await inspectAlone(file, lines);
			const after = await inspectTexts({ ...own, 'ledger.log': ledger });
			assert.ok(JSON.stringify(after.report).includes('failed to balance the ledger'), after.report.summary);
			assert.ok(!JSON.stringify(after.report).includes('hunter2'));
			assert.deepEqual(
				alone.causes.filter(each => !after.causes.includes(each)),
				[],
			);
		});
	}
});
