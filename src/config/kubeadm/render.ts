import { t } from '../../base/localize.ts';
import { isSecretName, removed, withoutKnownSecrets } from '../../base/secrets.ts';
import { minorOf } from '../../base/version.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import { fileOf } from '../analysis/belonging-together.ts';
import type { Site } from '../analysis/config-tree.ts';
import { readFileName } from '../analysis/patch-names.ts';
import { describeDoubt } from '../lint/cap-findings.ts';
import { secretsOf } from '../lint/secrets.ts';
import { positionIn } from '../parse/location.ts';
import type { ParsedFile } from '../parse/manifest-set.ts';
import { applyPatches, buildPatchedPods } from '../patches/apply-patches.ts';
import { listPatchedFields, type PatchedField } from '../patches/patched-fields.ts';
import { newestMinor, oldestMinor } from '../schema/flags/kubernetes-flags.ts';
import { readWithPatches, urlWith, type Configuration } from './configuration.ts';
import type { Probe } from './probes.ts';
import type { RenderedComponent, RenderedControlPlane, RenderedValue, Rendering } from './rendered.ts';
import { type StaticPod } from './static-pods.ts';
import { concat, knownText, unknown, type Value } from './value.ts';

/** The control plane that kubeadm makes of a file. `targets` apply if the file has no version. Its patches are among `others`. */
export function renderControlPlanes(file: ParsedFile, targets: Targets, others: readonly ParsedFile[] = []): Rendering {
	const bundles = [...Map.groupBy(file.configs, ({ bundle }) => bundle).values()].filter(hasControlPlane);
	const problem = findProblem(file, bundles);
	return problem === undefined
		? { controlPlanes: bundles.map(bundle => renderBundle(file, bundle, targets, others)) }
		: { problem };
}

/** Whether documents configure a control plane. A joining node reads its settings from the cluster. */
export function hasControlPlane(documents: readonly ConfigDocument[]): boolean {
	return documents.some(
		({ kind, isPart }) => kind === 'kubeadm/ClusterConfiguration' || (kind === 'kubeadm/InitConfiguration' && !isPart),
	);
}

function findProblem(file: ParsedFile, bundles: readonly (readonly ConfigDocument[])[]): string | undefined {
	const { source, problems, documents, configs } = file;
	const [syntax] = documents.flatMap(document => document.syntax);
	const reason = problems.find(each => each.reason !== undefined)?.reason;
	if (reason !== undefined) {
		return reason;
	}
	if (problems.some(({ kind }) => kind === 'template')) {
		return t('The file is a template. Render it with its own tool first.');
	}
	if (syntax) {
		return t('The file is not valid YAML at line {0}.', positionIn(source, syntax.start).line);
	}
	if (bundles.length > 0) {
		return undefined;
	}
	return configs.some(({ kind }) => kind === 'kubeadm/JoinConfiguration')
		? t('A joining node reads the settings of the control plane from the cluster. Use the ClusterConfiguration.')
		: t('The file has no ClusterConfiguration or InitConfiguration of kubeadm.');
}

function renderBundle(
	file: ParsedFile,
	bundle: readonly ConfigDocument[],
	targets: Targets,
	others: readonly ParsedFile[],
): RenderedControlPlane {
	const configuration = readWithPatches(
		bundle,
		targets,
		[file, ...others].flatMap(({ configs }) => configs),
	);
	const { cluster, node, release, isPart, patchFiles = [] } = configuration;
	const [name, address] = [knownText(configuration.nodeName), knownText(configuration.address)];
	const doubts = [cluster, node].flatMap(root => root?.document.doubts ?? []);
	const secrets = [...bundle, ...patchFiles].flatMap(secretsOf);
	const mask = (text: string) => withoutKnownSecrets(text, secrets);
	const lines = (sites: readonly Site[]) => findLines(file, sites);
	const trace = (sites: readonly Site[]): Origin => {
		const [patch] = others.flatMap(other =>
			findLines(other, sites).map(line => `${readFileName(other.source.path)}:${line}`),
		);
		return { lines: lines(sites), ...(patch !== undefined && { patch }) };
	};
	const hasBranches = bundle.some(({ withBranches }) => withBranches);
	const ofTemplate = hasBranches ? [t('The conditions and loops of the template are left out.')] : [];
	return {
		line: lines([cluster, node].flatMap(root => root ?? []))[0] ?? 1,
		kubeadm: minorOf(release.version),
		node: { ...(name !== undefined && { name }), ...(address !== undefined && { address }) },
		isFinal: !isPart && !hasBranches && !hasUnknownPatches(configuration),
		notes: [...new Set([...doubts.map(describeDoubt), ...ofTemplate, ...listNotes(configuration)])].map(mask),
		components: buildPatchedPods(configuration).map(pod =>
			renderPod(pod, listPatchedFields(configuration, pod), trace, mask),
		),
	};
}

type Origin = Pick<RenderedValue, 'lines' | 'patch'>;

function hasUnknownPatches(configuration: Configuration): boolean {
	const { patches, patchFiles } = configuration;
	return patches !== undefined && (!patchFiles || applyPatches(configuration).some(({ result }) => !result));
}

export function findLines({ source, documents }: ParsedFile, sites: readonly Site[]): number[] {
	const lines = sites.flatMap(({ document, path, occurrence }) => {
		const range = documents.find(({ id }) => id === document.id)?.find(path, 'value', occurrence);
		return range ? [positionIn(source, range.start).line] : [];
	});
	return [...new Set(lines)].sort((a, b) => a - b);
}

function renderPod(
	{ name, image, program, flags, environment, probes, volumes }: StaticPod,
	patched: readonly PatchedField[] | undefined,
	trace: (sites: readonly Site[]) => Origin,
	mask: (text: string) => string,
): RenderedComponent {
	const render = ({ text, sites, isUnknown, onOtherNodes }: Value): RenderedValue => ({
		value: mask(text),
		...trace(sites),
		...(isUnknown && { isUnknown }),
		...(onOtherNodes !== undefined && { onOtherNodes: mask(onOtherNodes) }),
	});
	const renderSetting = (each: { readonly name: string; readonly value: Value }) => ({
		name: mask(each.name),
		...render(isSecretValue(each.name, each.value.text) ? { ...each.value, text: removed } : each.value),
	});
	const renderProbe = ({ scheme, host, port, path }: Probe): RenderedValue =>
		render(concat(urlWith(scheme, host.text === '' ? unknown('node address', host.sites) : host, port), path));
	return {
		name,
		image: render(image),
		...(program && { program: render(program) }),
		flags: flags.map(renderSetting),
		environment: environment.map(renderSetting),
		probes: probes.map(probe => ({ name: probe.name, ...renderProbe(probe) })),
		volumes: volumes.map(({ name, hostPath, mountPath, site, ...rest }) => ({
			name: mask(name),
			hostPath: mask(hostPath.text),
			mountPath: mask(mountPath.text),
			...rest,
			...trace(site ? [site] : hostPath.sites),
		})),
		...(patched && { patched: patched.map(renderSetting) }),
	};
}

/** A switch such as `use-service-account-credentials` only has the name of a secret. */
export function isSecretValue(name: string, value: string): boolean {
	return isSecretName(name) && !['true', 'false', ''].includes(value);
}

/** The names of the files whose result is in the static pods. */
function listAppliedPatches(configuration: Configuration): string[] {
	const shown = applyPatches(configuration).filter(({ result }) => result?.kind === 'static-pod');
	return [...new Set(shown.flatMap(({ steps }) => steps.map(({ site }) => readFileName(fileOf(site.document)))))];
}

function listNotes(configuration: Configuration): string[] {
	const { release, isPart, patches, externalEtcd } = configuration;
	const { version, source } = release;
	const applied = listAppliedPatches(configuration);
	const isInTables = version.major === 1 && version.minor >= oldestMinor && version.minor <= newestMinor;
	return [
		source === 'newest' && t('The file has no exact Kubernetes version, so {0} is assumed.', minorOf(version)),
		!isInTables &&
			t(
				'Quorum knows kubeadm 1.{0} to 1.{1}. The manifests of {2} can differ.',
				oldestMinor,
				newestMinor,
				minorOf(version),
			),
		isPart && t('Another program completes this configuration, and can add or change any value.'),
		applied.length > 0 && t('Patches applied: {0}.', applied.join(', ')),
		patches &&
			hasUnknownPatches(configuration) &&
			(applied.length > 0
				? t('Other patches in {0} are not shown, and can change any value.', patches.text)
				: t('kubeadm then applies the patches in {0}. They are not shown, and can change any value.', patches.text)),
		externalEtcd && t('etcd is external, so kubeadm writes no manifest for it.'),
		t('Values in angle brackets are known only when kubeadm runs. It also passes on its own proxy variables.'),
	].filter(note => typeof note === 'string');
}
