import { findConfigSigns } from '../../analysis/config-signs.ts';
import { startOfLine } from '../yaml/yaml-spans.ts';
import { toVariable } from './directives.ts';
import { findEnclosure, type Enclosure } from './enclosures.ts';
import { readHost } from './host-commands.ts';
import { findLaterUse, type LaterUse } from './later-use.ts';

/** A configuration inside a file of another language. */
export interface EmbeddedText extends Enclosure {
	/** YAML of the same length, so that each offset in it is one in the file, less `start`. */
	readonly text: string;
	/** The indentation that belongs to the host. */
	readonly margin: string;
	/** The host can merge it with more, or append to it. */
	readonly isPart: boolean;
	/** Set unless the host gives the text to its program as it is. */
	readonly laterUse: LaterUse | undefined;
}

const maxSigns = 200;

/** The configurations in a script, a playbook, a module of Terraform or a manual, in their order. */
export function findEmbeddedTexts(host: string): EmbeddedText[] {
	const texts: Omit<EmbeddedText, 'isPart' | 'laterUse'>[] = [];
	for (const { start, isOfKubeadm } of findConfigSigns(host).slice(0, maxSigns)) {
		const after = texts.at(-1)?.end ?? 0;
		const enclosure = start < after ? undefined : findEnclosure(host, start);
		// Other objects refer to those of Cluster API with the same two fields.
		if (!enclosure || enclosure.start < after || (enclosure.form === 'map' && !isOfKubeadm)) {
			continue;
		}
		const margin = host.slice(Math.max(enclosure.start, startOfLine(host, start)), start);
		if (margin.trim() === '') {
			texts.push({ ...enclosure, margin, text: toYaml(host, enclosure, margin) });
		}
	}
	if (texts.length === 0) {
		return [];
	}
	const around = readHost(host, texts);
	return texts.map(text => {
		const laterUse = findLaterUse(around, text);
		return { ...text, laterUse, isPart: laterUse?.kind === 'appends' || isPart(host, text) };
	});
}

function isPart(host: string, { form, opener, end }: Enclosure): boolean {
	// Its function or group can print more.
	const isPrinted = /^\s*cat +<<[^>|]*$/.test(opener) && !/^.*\r?\n\s*[})]/.test(host.slice(end, end + 200));
	return form === 'map' || isPrinted || /patch|^\s*(?:- +|block: *)\|/i.test(opener);
}

/** What a shell or Ruby replaces, and a reader of YAML would not take for a variable. */
const expansion = /`[^`\n]+`|#\{[^{}\n]+\}|\$\d|\$\((?:[^()\n]|\([^()\n]{0,200}\)){1,200}\)|%[sd]\b/g;

function toYaml(host: string, { form, opener, start, end }: Enclosure, margin: string): string {
	let text = host.slice(start, end);
	if (form === 'string' || /"[^"]*<<[^"]*$/.test(opener)) {
		text = text.replace(/\\"([^"\n]*)\\"/g, ' "$1" ');
	}
	if (form === 'string' || form === 'here-document') {
		text = text
			.replace(
				/^([ \t]*)(\$\w{3,}|\$\((?:[^()]|\([^()]{0,500}\)){1,2000}\)|`.{2,}`)(?=\r?$)/gm,
				(_line, indent: string, all: string) => indent + toVariable(all),
			)
			.replace(expansion, written => '$_'.padEnd(written.length, '_'));
	}
	const toYamlLine = (line: string): string => {
		if (!line.startsWith(margin)) {
			return line;
		}
		const rest = line.slice(margin.length);
		// YAML allows an indented document, but no indented separator.
		return /^---\s*$/.test(rest) ? '---'.padEnd(line.length) : rest.padStart(line.length);
	};
	return margin === '' ? text : text.split('\n').map(toYamlLine).join('\n');
}
