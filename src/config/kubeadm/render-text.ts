import { t } from '../../base/localize.ts';
import { showMasksAsHidden } from '../../base/masks.ts';
import { namesOf } from '../../base/name-list.ts';
import type {
	Change,
	NodeChanges,
	RenderedComponent,
	RenderedControlPlane,
	RenderedValue,
	RenderedVolume,
} from './rendered.ts';

/** Comments start in this column, unless the line is longer. */
const commentColumn = 72;

/** The components as YAML, one document each. A comment names the lines that a value comes from. */
export function formatControlPlanes(controlPlanes: readonly RenderedControlPlane[], error?: string): string {
	const documents = controlPlanes.flatMap(({ line, kubeadm, notes, components }) => {
		const head = [t('Static pods that kubeadm {0} writes for the configuration at line {1}.', kubeadm, line), ...notes];
		return components.map((each, index) => [...(index === 0 ? head.map(comment) : []), ...formatComponent(each)]);
	});
	const first = error === undefined ? '' : `${comment(error)}\n`;
	return `${first}${documents.map(lines => lines.join('\n')).join('\n---\n')}\n`;
}

function formatComponent(component: RenderedComponent): string[] {
	const { name, image, program, flags, environment, probes, volumes, patched = [] } = component;
	const section = (title: string, rows: readonly string[]) => (rows.length > 0 ? [`${title}:`, ...rows] : []);
	return [
		`name: ${name}`,
		row(`image: ${scalar(image.value)}`, image),
		...section('command', [
			program ? row(`  - ${scalar(program.value)}`, program) : `  - ${name}`,
			...flags.map(flag => row(`  - ${scalar(`--${flag.name}=${flag.value}`)}`, flag)),
		]),
		...section(
			'env',
			environment.map(variable => row(`  - ${scalar(`${variable.name}=${variable.value}`)}`, variable)),
		),
		...section(
			'probes',
			probes.map(probe => row(`  ${probe.name}: ${scalar(probe.value)}`, probe)),
		),
		...section('volumes', volumes.map(formatVolume)),
		...section(
			'patched',
			patched.map(field => row(`  ${scalar(field.name)}: ${scalar(field.value)}`, field)),
		),
	];
}

function formatVolume(volume: RenderedVolume): string {
	const text = `  ${scalar(volume.name)}: ${scalar(describeVolume(volume))}`;
	return volume.isOptional ? withComment(text, t('if the node has this folder')) : row(text, volume);
}

/** `HOST_PATH`, or `HOST_PATH -> MOUNT_PATH` if they differ. */
export function describeVolume(volume: Pick<RenderedVolume, 'hostPath' | 'mountPath' | 'isReadOnly'>): string {
	const { hostPath, mountPath, isReadOnly } = volume;
	return `${hostPath}${mountPath === hostPath ? '' : ` -> ${mountPath}`}${isReadOnly ? ' (readOnly)' : ''}`;
}

/** What would change on each node, as YAML comments. Nodes with the same changes are listed together. */
export function formatChanges(nodes: readonly NodeChanges[], notes: readonly string[] = []): string {
	const groups = Map.groupBy(nodes, ({ changes, kept }) =>
		[...changes.flatMap(formatChange), ...kept.map(formatKept)].join('\n'),
	);
	const parts = [...groups].flatMap(([rows, same]) => {
		const names = namesOf(same.map(({ node }) => node));
		const hasChanges = same.some(({ changes }) => changes.length > 0);
		const title = comment(hasChanges ? t('Changes on {0}:', names) : t('No changes on {0}.', names));
		return rows === '' ? title : [title, rows];
	});
	const all = [...notes.map(comment), ...parts];
	return `${(all.length > 0 ? all : [comment(t('No control plane pods found to compare with.'))]).join('\n')}\n`;
}

function formatChange(change: Change): string[] {
	const { from, to, lines } = change;
	return [
		...(from === undefined ? [] : [comment(`  - ${describeSetting(change, from)}`)]),
		...(to === undefined ? [] : [row(comment(`  + ${describeSetting(change, to)}`), { lines })]),
	];
}

function formatKept(change: Change): string {
	const text = t('The value on the node stays: {0}', describeSetting(change, change.from ?? ''));
	return row(comment(`    ${text}`), change);
}

function describeSetting({ component, kind, name }: Change, value: string): string {
	const label = {
		flag: `--${name}=`,
		image: 'image: ',
		volume: `volume ${name}: `,
		variable: `env ${name}=`,
		field: `${name}: `,
		san: 'certSANs: ',
	}[kind];
	return `${component} ${label}${showMasksAsHidden(value)}`;
}

function row(text: string, { lines, patch }: Pick<RenderedValue, 'lines' | 'patch'>): string {
	if (patch !== undefined) {
		return withComment(text, JSON.stringify(patch));
	}
	const origin = lines.length === 1 ? t('line {0}', lines.join()) : t('lines {0}', lines.join(', '));
	return lines.length === 0 ? text : withComment(text, origin);
}

function withComment(text: string, remark: string): string {
	return `${text.padEnd(commentColumn)} ${comment(remark)}`;
}

function comment(text: string): string {
	return `# ${text.replace(/[\p{Cc}\u2028\u2029]/gu, ' ')}`;
}

/** Quotes a text that YAML would read as something else, or that has several lines. */
function scalar(text: string): string {
	return /^$|^[^\w/<$-]|^-(?!-)|: | #|[:\s]$|[\p{Cc}\u2028\u2029]/u.test(text) ? JSON.stringify(text) : text;
}
