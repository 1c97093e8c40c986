/** Advice for hosts, and plans of Quorum. The names of programs are the same in every language. */
const otherLayouts =
	/kubeadm|systemd|systemctl|journalctl|crictl|ExecStart|static pod|静态|manifest folder|data directory aside|`quorum (?!diagnose --deep)/;

/** The sentences of a text up to the first one that does not apply to a StatefulSet; undefined if none remains. */
export function applicablePart(text: string): string | undefined {
	const sentences = text.replace(/ ?[(（][^()（）]{0,20}kubeadm[^()（）]{0,300}[)）]/g, '').split(/(?<=\. |。)/);
	const first = sentences.findIndex(sentence => otherLayouts.test(sentence));
	return (first < 0 ? sentences : sentences.slice(0, first)).join('').trim() || undefined;
}

export * from '../../../procedures/stateful-set.ts';
