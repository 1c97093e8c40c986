import assert from 'node:assert/strict';
import { nameMembers } from '../../../src/app/name-members.ts';
import { unknownInstallation } from '../../../src/procedures/installation.ts';
import { recover } from '../../../src/procedures/recover.ts';

const advice = `${recover(unknownInstallation)[0].text} Run \`quorum diagnose --endpoints URLS\`.`;

function fillIn(...urls: string[][]): string {
	const members = urls.map((clientUrls, id) => ({ id: String(id), clientUrls }));
	return nameMembers(advice, { memberLists: [{ endpoint: 'https://a:2379', answer: { members } }] });
}

describe('Advice about all members', () => {
	it('has the hosts and URLs of those that have started', () => {
		const text = fillIn(['https://127.0.0.1:2379', 'https://a:2379'], ['https://b:2379'], []);
		assert.ok(text.includes('`[{"host": "a"}, {"host": "b"}]`'), text);
		assert.ok(text.includes('--endpoints https://a:2379,https://b:2379`'), text);
	});

	it('keeps its placeholders rather than leave a member out', () => {
		assert.equal(fillIn(), advice);
		for (const url of ['https://localhost:2379', 'https://0.0.0.0:2379', 'https://a:2379', 'https://c`id`:2379']) {
			assert.equal(fillIn(['https://a:2379'], ['https://b:2379'], [url]), advice, url);
		}
	});
});
