import { programOf } from '../../base/shell/shell-words.ts';
import { keyPathsOf } from '../../config/schema/runtime/containerd-fields.ts';
import { k3sSettings } from '../../config/schema/k3s-settings.ts';
import { containerdFields, etcdKeys, kubeletShape } from './listed-fields.ts';
import { isKnownFlag, isTrivial, knownPrograms } from './listed.ts';
import { maskComment } from './mask-command.ts';

const otherWords = `
	v1 Pod KubeletConfiguration kubelet.config.k8s.io/v1beta1 metadata name namespace labels annotations component tier spec
	containers initContainers command args env value image ports resources limits requests volumeMounts mountPath volumes
	hostPath path type hostNetwork livenessProbe readinessProbe startupProbe httpGet host port scheme securityContext https
	/etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf`;

const vocabulary: ReadonlySet<string> = new Set([
	...otherWords.trim().split(/\s+/),
	...knownPrograms,
	...k3sSettings,
	...etcdKeys,
	...keyPathsOf(kubeletShape).flat(),
	...keyPathsOf(containerdFields).flatMap(path => path.flatMap(key => key.split('.'))),
]);

/** An escape sequence, a comment of a whole line, or a word. The other characters make up the syntax. */
const tokens = {
	yaml: /\\(?:x[\da-f]{2}|u[\da-f]{4}|.)|(?<=^[ \t]{0,200})#.*|[^\s\p{Cc}:"'[\]{},#=\\&*!|>%@`?-][^\s\p{Cc}:"'[\]{},=\\]*/gimu,
	toml: /\\(?:u[\da-f]{4}|.)|(?<=^[ \t]{0,200})#.*|[^\s\p{Cc}:"'[\]{},#=\\.]+/gimu,
};

/**
 * For a file that cannot be parsed, so that no value has a field. Only the punctuation and the words of the schemas stay,
 * which keeps the syntax error in its line.
 */
export function maskInvalid(text: string, format: keyof typeof tokens): string {
	// Equal keys must stay equal, and different ones different.
	const numbers = new Map<string, number>();
	return text.replace(tokens[format], word => {
		if (word.startsWith('\\')) {
			return word.length > 2 ? '\\n' : word;
		}
		if (word.startsWith('#')) {
			return maskComment(word);
		}
		if (
			isTrivial(word) ||
			vocabulary.has(word.replace(/\+$/, '')) ||
			knownPrograms.some(program => isKnownFlag(program, word))
		) {
			return word;
		}
		if (knownPrograms.includes(programOf(word))) {
			return programOf(word);
		}
		const number = numbers.get(word) ?? numbers.size + 1;
		numbers.set(word, number);
		return format === 'toml' && /^[\d_+-]+$/.test(word) ? String(number) : `__removed${number}__`;
	});
}
