import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { commandIn } from '../../base/shell/shell-prompt.ts';
import { withoutTerminalCodes } from '../../base/shell/terminal-codes.ts';
import { readEtcdDiagnosis } from './etcd-diagnosis.ts';
import { etcdctlOutputsIn } from './etcdctl-text.ts';
import { readEtcdctl } from './etcdctl.ts';
import type { Found } from './found.ts';
import { Json } from './json.ts';

/** Detects the type of a file by its content and reads it; `path` is for messages. A text can have several outputs. */
export function readForeign(text: string, path: string): Found[] {
	try {
		refuseUnconnected(text);
		const found = outputsIn(withoutPrompts(text)).map(json => readOutput(json, path));
		const known = found.filter(each => each !== undefined);
		if (known.length === 0 || known.length < found.length) {
			throw new ExpectedError(
				t(
					'it is neither an etcd-diagnosis report nor the output of etcdctl member list, endpoint status, endpoint health, alarm list or endpoint hashkv -w json.',
				),
			);
		}
		return known;
	} catch (error) {
		throw error instanceof ExpectedError
			? new ExpectedError(t('Cannot import {0}: {1}', path, messageOf(error)))
			: error;
	}
}

/** "Unhealthy" says nothing about members if etcdctl got no further than the TLS handshake with any of them. */
function refuseUnconnected(text: string): void {
	const [, error] =
		/(?:last connection|latest balancer) error: [^\n]{0,200}?(connection closed|error reading server preface|authentication handshake failed|remote error: tls|broken pipe)/.exec(
			text,
		) ?? [];
	// A table has its header also if no member has answered.
	const hasAnswer = / is healthy: |"header"|"MemberID"|\btrue\b|(?:^|[|│,] +)[\da-f]{12,16}(?: +[|│]|,)/m.test(text);
	if (error !== undefined && !hasAnswer) {
		throw new ExpectedError(
			t(
				'etcdctl did not connect ({0}), so its output says nothing about the members. Run it again with https endpoints and the right --cacert, --cert and --key.',
				error,
			),
		);
	}
}

/** Output that was saved from a terminal has colors and prompts. Chats and wikis turn spaces into no-break spaces. */
function withoutPrompts(text: string): string {
	const lines = text.replaceAll('\u00a0', ' ').split('\n').map(withoutTerminalCodes);
	return lines.map(line => (commandIn(line) === undefined ? line : '')).join('\n');
}

function outputsIn(text: string): Json[] {
	try {
		return [Json.parse(text)];
	} catch (error) {
		const found = etcdctlOutputsIn(text);
		if (found.length === 0 && /^\s*[[{](?!"level")/.test(text)) {
			throw error;
		}
		return found;
	}
}

function readOutput(json: Json, path: string): Found | undefined {
	if (json.has('format') && json.has('facts')) {
		throw new ExpectedError(t('it is a Quorum recording. Replay it instead.'));
	}
	return json.has('results') && json.has('input') ? readEtcdDiagnosis(json) : readEtcdctl(json, path);
}

const typicalText =
	/"endpoint"|"peerURLs"|"alarms"|"epStatusList"|alarm:(?:NOSPACE|CORRUPT)| is (?:un)?healthy: |PEER ADDRS|RAFT INDEX|, (?:un)?started, |^"RaftTerm" :/im;

/** Whether a text is JSON of etcdctl or etcd-diagnosis by its beginning, so that it matters if the rest is missing. */
export function beginsLikeOutput(text: string): boolean {
	return /^\s*(?:\[\s*\{\s*"[Ee]ndpoint"\s*:|\{\s*"header"\s*:\s*\{\s*"cluster_id"(?![^}]*\}\s*,\s*"(?:kvs|count)")|\{\s*"input"\s*:\s*\{\s*"endpoints")/.test(
		text.slice(0, 1000),
	);
}

/** A fast test for files of a support bundle, which can contain thousands of others. */
export function mayBeForeign(text: string): boolean {
	return typicalText.test(text);
}
