/** Reads and changes the text of a member's settings, in each style. */
import { settingsPaths, writeSetting, type Shape } from '../etcd/shape.ts';
import { findSettingLines, type SettingLine } from '../targets/setting-lines.ts';
import type { Listener } from './invariant.ts';

type Style = Shape['style'];

/** New values by their flags. Null removes a setting. */
export type Settings = Readonly<Record<string, string | null>>;

function findLine(text: string, flag: string): SettingLine | undefined {
	return findSettingLines('', text).findLast(({ name }) => name === flag);
}

export function readSetting(text: string, flag: string): string | undefined {
	return findLine(text, flag)?.value.replaceAll(/["']/g, '');
}

export function withSettings(style: Style, text: string, settings: Settings): string {
	return Object.entries(settings).reduce((changed, [flag, value]) => withSetting(style, changed, flag, value), text);
}

function withSetting(style: Style, text: string, flag: string, value: string | null): string {
	const lines = text.split('\n');
	const line = findLine(text, flag);
	if (value === null) return lines.filter((_, index) => index !== line?.index).join('\n');
	if (line) return lines.with(line.index, line.write(line.key, value)).join('\n');
	const name = findLine(text, 'name');
	if (!name) throw new Error(`${settingsPaths[style]} has no name.`);
	return lines.toSpliced(name.index + 1, 0, writeSetting(style, flag, value)).join('\n');
}

/** For a member without TLS. */
export function withClientCertificate(style: Style, text: string, cert: string, key: string): string {
	if (style === 'file') return `${text}client-transport-security:\n  cert-file: ${cert}\n  key-file: ${key}\n`;
	return withSettings(style, text, { 'cert-file': cert, 'key-file': key });
}

/** A misspelled scheme counts as the one that was meant. */
export function listConfigured(text: string): Listener[] {
	const read = (flag: string, authFlag: string): Listener[] =>
		[...(readSetting(text, flag) ?? '').matchAll(/(\w+):\/\/([^,]*):(\d+)/g)].map(([, scheme, address, port]) => {
			const hasTls = scheme.endsWith('s');
			return { port: Number(port), address, hasTls, checksClients: hasTls && readSetting(text, authFlag) === 'true' };
		});
	return [
		...read('listen-client-urls', 'client-cert-auth'),
		...read('listen-client-http-urls', 'client-cert-auth'),
		...read('listen-metrics-urls', 'client-cert-auth'),
		...read('listen-peer-urls', 'peer-client-cert-auth'),
	];
}
