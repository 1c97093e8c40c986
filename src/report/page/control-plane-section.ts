import { t } from '../../base/localize.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import type { ComponentState, ControlPlane, ControlPlaneNode, PartState } from '../../model/control-plane.ts';
import type { Finding } from '../../model/finding.ts';
import { gradeFinding } from '../grade.ts';
import { html, type Html } from './html.ts';

export const controlPlaneStyle = `
.plane:not(:first-child) { margin-top: 18px; } .plane h2 { padding: 0; } .plane .path { margin: 0; font-size: .92em; } .plane table { margin-top: 2px; }
.plane th, .plane td { padding: 2px 4px; white-space: normal; line-height: 1.3; } .plane tbody tr { border-top: 1px solid var(--line); } .plane tbody th { min-width: 4.5em; padding-inline-start: 0; overflow-wrap: anywhere; } .plane thead th { font-size: .92em; } .plane td, .plane thead th { text-align: center; }
.plane .sign { color: var(--dim); } .plane .healthy > .sign { color: var(--good); } .plane .error > .sign { color: var(--error); } .plane .path .error { font-weight: 600; } .plane td:is(.error, .unknown) { width: 7em; } .plane td.unknown { color: var(--dim); }
@container (max-width: 400px) { .plane th, .plane td { padding-inline: 2px; font-size: .9em; overflow-wrap: anywhere; } .plane tbody th { min-width: 3em; } }
`;

/** Symbols for the states, so that color is not required. */
const signs = { healthy: '✓', error: '✕', unknown: '?' } as const;

/** The API server with its etcd, and below them a grid of the control plane nodes and their components. */
export function controlPlaneSection(plane: ControlPlane, report?: Report): Html {
	const { apiServer, storage, storageNote, storageUrls, nodes } = report ? applyFindings(plane, report) : plane;
	return html`<section class="plane" id="control-plane">
		<h2>${t('Control plane')}</h2>
		<p class="path">${link(t('API server'), apiServer)} <span aria-hidden="true">→</span> ${link('etcd', storage)}</p>
		${storageNote === undefined ? undefined : html`<p class="dim">${storageNote} ${storageUrls.map(url => html`<code>${url}</code> `)}</p>`}
		${nodes.length === 0 ? undefined : grid(nodes)}
	</section>`;
}

/** A part that a red card is about has no tick, even if its pod still says that it is ready. */
function applyFindings(plane: ControlPlane, report: Report): ControlPlane {
	const urgent = findingsOf(report).filter(finding => gradeFinding(report, finding) === 'error');
	const mark = <State extends PartState>(state: State, isAbout: (finding: Finding) => boolean): State =>
		state.level === 'healthy' && urgent.some(isAbout)
			? { ...state, level: 'error', text: t('{0}, but has an error', state.text) }
			: state;
	const nodes = plane.nodes.map(node => ({
		...node,
		components: node.components.map(each =>
			mark(each, ({ subject }) => subject.kind === 'object' && subject.name === `${each.component}-${node.name}`),
		),
	}));
	return { ...plane, nodes, storage: mark(plane.storage, ({ check }) => check === 'kubernetes/storage-near-quota') };
}

function link(label: string, state: PartState): Html {
	return html`<span class="${state.level}">${sign(state)} ${label} <span class="dim">${state.text}</span></span>`;
}

/** Each node has a cell for every component of any node, so that a missing pod stands out. */
function grid(nodes: readonly ControlPlaneNode[]): Html {
	const labels = [
		['etcd', 'etcd'],
		['kube-apiserver', t('API server')],
		['kube-controller-manager', t('Controller manager')],
		['kube-scheduler', t('Scheduler')],
	] as const;
	const found = new Set(nodes.flatMap(node => node.components.map(({ component }) => component)));
	const columns = labels.filter(([component]) => found.has(component));
	const rows = nodes.map(
		({ name, state, components }) =>
			html`<tr>
				<th scope="row">${name}</th>
				${cell('node', state ?? { level: 'unknown', text: t('state unknown') })}
				${columns.map(([component]) => cell(component, findWorst(components, component)))}
			</tr>`,
	);
	return html`<table aria-label="${t('Control plane')}">
		<thead>
			<tr>
				<td></td>
				<th scope="col">${t('Node')}</th>
				${columns.map(([, label]) => html`<th scope="col">${label}</th>`)}
			</tr>
		</thead>
		<tbody>
			${rows}
		</tbody>
	</table>`;
}

/** A node can have several pods of a component. */
function findWorst(all: readonly ComponentState[], wanted: ComponentState['component']): PartState {
	const own = all.filter(({ component }) => component === wanted);
	const [worst] = ['error', 'unknown', 'healthy'].flatMap(level => own.filter(each => each.level === level));
	return worst ?? { level: 'unknown', text: t('no pod') };
}

/** Only what is not healthy shows its words. */
function cell(component: string, state: PartState): Html {
	const { level, text } = state;
	return html`<td class="${level}" data-component="${component}" title="${text}">
		${sign(state)} <span class="${level === 'healthy' ? 'visually-hidden' : ''}">${text}</span>
	</td>`;
}

function sign({ level }: PartState): Html {
	return html`<span class="sign" aria-hidden="true">${signs[level]}</span>`;
}
