import { nodeFaults } from '../../../cluster/node-fault-list.ts';
import { assertNodeReplay, readNodeRecordings } from '../../../cluster/node-recordings.ts';

describe('A recording of a node of the kubeadm lab', () => {
	let recordings: Record<string, string>;
	before(() => {
		recordings = readNodeRecordings();
	});

	for (const fault of nodeFaults) {
		it(`names ${fault.title} (${fault.name})`, () => assertNodeReplay(fault, recordings[fault.name]));
	}
	for (const name of ['healthy', 'reboot', 'host-path']) {
		it(`has no cause (${name})`, () => assertNodeReplay(undefined, recordings[name]));
	}
});
