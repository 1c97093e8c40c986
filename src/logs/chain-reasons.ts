import { parseAddress } from '../base/formats/ip.ts';
import { hostOf } from '../base/hosts.ts';
import { t } from '../base/localize.ts';
import type { Layer } from '../model/layer.ts';
import { composed, stepsOfRemedy, unlessManaged, type Remedy } from '../procedures/remedy.ts';
import { howToRead } from '../procedures/node-remedies.ts';
import { isSupervisor, type ErrorChain } from './error-chain.ts';
import type { MeaningRow } from './failures/failure.ts';
import { findFailure } from './failures/index.ts';
import { remedies } from './rules/remedies.ts';
import type { Target } from './rules/rule.ts';
import { findPlaceRemedy } from './failures/of-places.ts';

/** What an error means. Without a layer, the configuration of the program itself is wrong. */
export interface Meaning {
	readonly because: string;
	/** Equal for errors that have the same meaning and values, in any language. */
	readonly key: string;
	readonly remedy: Remedy;
	/** For a host that was read. Default: `remedy`. */
	readonly remedyOnHost?: Remedy | undefined;
	readonly layer?: Layer | undefined;
	readonly isSymptom?: boolean | undefined;
}

/** What to do if a server does not respond. */
interface Server {
	readonly layer?: Layer;
	readonly steps: readonly { readonly remedy: Remedy }[];
}

const onNode = { remedy: remedies.diagnoseNode };
const etcd: Server = {
	layer: 'etcd',
	steps: [
		{
			remedy: unlessManaged(
				'Check that etcd is running at this address, and read its log.',
				composed('Check that etcd is running on this address.', howToRead('etcd')),
			),
		},
		onNode,
	],
};
const supervisor: Server = {
	layer: 'api-server',
	steps: [{ remedy: 'Check that rke2-server is running on this address.' }, onNode],
};
const otherServer: Server = { steps: [{ remedy: 'Check that the server is running on this address.' }] };
const servers: Readonly<Partial<Record<Target, Server>>> = {
	etcd,
	'etcd-peer': etcd,
	'api-server': {
		layer: 'api-server',
		steps: [{ remedy: 'Check that kube-apiserver is running on this address.' }, onNode],
	},
	kubelet: {
		layer: 'kubelet',
		steps: [
			{
				remedy: unlessManaged(
					'Check that the kubelet is running, and read `journalctl -u kubelet`.',
					composed('Check that the kubelet is running.', howToRead('kubelet')),
				),
			},
			onNode,
		],
	},
	runtime: { layer: 'runtime', steps: [{ remedy: remedies.startRuntime }] },
};

/** Explains an error by its target and its last link. `name` is the program that reports it. */
export function chainMeaning(chain: ErrorChain, name: string): Meaning | undefined {
	const { failure, words, path, address } = chain;
	for (const row of findFailure(failure)?.meanings ?? []) {
		const values = [name, nameServer(chain), words, path, address, ...(row.detail?.exec(words)?.slice(1) ?? [])];
		if ((row.when?.(chain, name) ?? true) && !valuesUsed(row.because, values).includes(undefined)) {
			const meaning = fillMeaning(
				row,
				values.map(value => value ?? ''),
				chain,
			);
			return { ...meaning, remedy: findPlaceRemedy(chain, name) ?? meaning.remedy };
		}
	}
	return undefined;
}

function fillMeaning(row: MeaningRow, values: readonly string[], { target, address }: ErrorChain): Meaning {
	const server =
		row.isUnanswered && (isSupervisor(address) ? supervisor : ((target && servers[target]) ?? otherServer));
	const steps = [...(row.remedy === undefined ? [] : [{ remedy: row.remedy }]), ...(server?.steps ?? [])];
	return {
		...fillReason(row, values),
		remedy: nameHost(fillRemedy(steps, values), target === 'api-server' ? undefined : address),
		remedyOnHost: fillRemedy(row.onHost ?? steps.filter(step => step !== onNode), values),
		layer: row.layer ?? server?.layer,
		isSymptom: row.isUnanswered && target !== undefined,
	};
}

/** Only for the address of a node. A name, like any address of an API server, can be that of a Service or a load balancer. */
function nameHost(remedy: Remedy, address = ''): Remedy {
	const host = hostOf(`https://${address}`);
	if (parseAddress(host) === undefined || /^(?:127\.|0\.|::)/.test(host)) {
		return remedy;
	}
	return at =>
		stepsOfRemedy(remedy, at).map(step => ({ ...step, text: step.text.replace('--ssh HOST`', `--ssh ${host}\``) }));
}

/** The remedies of these rows as one, with the values of a message. */
export function fillRemedy(rows: readonly { readonly remedy: Remedy }[], values: readonly string[]): Remedy {
	return at => stepsOfRemedy(composed(...rows.map(({ remedy }) => remedy)), at, ...values);
}

/** The sentence of a row with its values, and its key. */
export function fillReason(
	row: { readonly because: string },
	values: readonly string[],
): Pick<Meaning, 'because' | 'key'> {
	return {
		because: t(row.because, ...values).trim(),
		key: [row.because.replace(placeholder, ''), ...valuesUsed(row.because, values)].join('\n'),
	};
}

const placeholder = /\{(\d)\}/g;

function valuesUsed(sentence: string, values: readonly (string | undefined)[]): (string | undefined)[] {
	return Array.from(sentence.matchAll(placeholder), ([, index]) => values[Number(index)]);
}

function nameServer({ target, address }: ErrorChain): string {
	if (address !== undefined && isSupervisor(address)) {
		return t('the RKE2 supervisor at {0}', address);
	}
	switch (target) {
		case 'api-server':
			return address === undefined ? t('the API server') : t('the API server at {0}', address);
		case 'kubelet':
			return address === undefined ? t('the kubelet') : t('the kubelet at {0}', address);
		case 'etcd':
		case 'etcd-peer':
			return address === undefined ? 'etcd' : t('etcd at {0}', address);
		default:
			return address ?? t('the server');
	}
}
