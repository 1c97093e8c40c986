import type { Explained } from '../../engine/explain.ts';
import { explainsAlarm } from '../../kubernetes/analysis/node-symptoms.ts';
import { callsKubelets, dependsOn } from '../../model/dependencies/programs.ts';
import type { Facts } from '../../model/facts.ts';
import type { Finding } from '../../model/finding.ts';
import { layerHeight } from '../../model/layer.ts';
import type { Anomaly, LeadSource, Part } from './lead-source.ts';

/** A pod or a node is marked as not ready only some time after its fault. Quorum default. */
const noticeMs = 300_000;

/** The errors for which no cause or finding is about their component, their subject, or something that they need. The lowest first. */
export function listOpenAnomalies(facts: Partial<Facts>, shown: Explained, sources: readonly LeadSource[]): Anomaly[] {
	const anomalies = sources.flatMap(source => source.listAnomalies?.(facts) ?? []);
	if (anomalies.length === 0) {
		return [];
	}
	const { causes, risks } = shown;
	const all = [...causes, ...risks].flatMap(({ findings }) => findings);
	const failures = [
		...causes.filter(({ impact }) => impact !== 'load'),
		...risks.filter(({ severity }) => severity === 'error'),
	].flatMap(({ findings }) => findings);
	const broken = [...sources.flatMap(source => source.findParts(facts, failures)), ...listFailingServices(shown)];
	const isServerLost = failures.some(({ check }) => check === 'host/endpoint-unreachable');
	const isExplained = (anomaly: Anomaly): boolean =>
		(isServerLost && anomaly.isSymptom === true) ||
		broken.some(part => followsFrom(anomaly, part) && !isLater(part, anomaly)) ||
		all.some(finding => reports(finding, anomaly));
	const rank = ({ layer, isSymptom }: Anomaly): number => 2 * layerHeight(layer) + (isSymptom ? 1 : 0);
	return anomalies.filter(each => !isExplained(each)).sort((a, b) => rank(a) - rank(b));
}

/** Findings about the whole cluster name no part. */
function listFailingServices({ state, kubernetes, causes }: Explained): Part[] {
	const hasAlarm = causes.some(({ cause: id, findings }) => explainsAlarm({ id, findings }));
	if (state?.reads === 'fail' || state?.writes === 'fail' || hasAlarm) {
		return [{ component: 'etcd', layer: 'etcd' }];
	}
	return kubernetes?.isReady === false ? [{ component: 'kube-apiserver', layer: 'api-server' }] : [];
}

/** Every program runs on the layers below etcd, so a fault there explains all errors of its node. */
function followsFrom({ component, node }: Anomaly, part: Part): boolean {
	const isThere = part.node === undefined || part.node === node;
	if (part.layer === 'etcd' || part.layer === 'api-server') {
		return dependsOn(component, part.component);
	}
	const isOfNode = layerHeight(part.layer) <= layerHeight('kubelet');
	return isOfNode ? isThere || callsKubelets(component) : isThere && component === part.component;
}

function isLater({ since = 0 }: Part, { first = Infinity }: Anomaly): boolean {
	return since > first + noticeMs;
}

/** Shorter names are also words of messages. */
const minNameLength = 3;

/** Whether a finding is about the log of this component, or about an object that the error names. */
export function reports({ subject, data }: Finding, { component, line }: Pick<Anomaly, 'component' | 'line'>): boolean {
	if (subject.kind !== 'object') {
		return false;
	}
	const { kindName, name } = subject;
	// A pod or a host name begins with the name of its owner, but "webhook" does not name "web".
	const rests = ['/', '"', ':', ' '].flatMap(before => line.split(before + name).slice(1));
	const isNamed = rests.some(rest => !/^\w/.test(rest));
	return data?.['component'] === component || (kindName !== 'Node' && name.length >= minNameLength && isNamed);
}
