import { t } from '../../base/localize.ts';
import type { ComponentState, ControlPlane, ControlPlaneNode, PartState } from '../../model/control-plane.ts';
import { html, type Html } from './html.ts';

export const controlPlaneStyle = `
.plane { margin-bottom: 20px; } .plane ul { list-style: none; margin: 0; padding: 0; } .plane .hosts { display: grid; grid-template-columns: repeat(auto-fit, minmax(170px, 1fr)); gap: 10px; margin-top: 12px; }
.plane .path { display: flex; align-items: center; } .plane .path .part { flex: 1; } .plane .arrow { flex: none; padding: 0 8px; color: var(--dim); }
.plane .host { border: 1px solid var(--line); border-radius: 6px; background: var(--panel); padding: 6px 8px 8px; } .plane .host > .part { border: 0; background: none; padding: 0; } .plane .host li { margin-top: 6px; }
.plane .part { display: grid; grid-template-columns: 1.3em minmax(0, 1fr); border: 1px solid var(--line); border-radius: 4px; background: var(--bg); padding: 4px 8px; line-height: 1.3; overflow-wrap: anywhere; } .plane .part small { grid-column: 2; color: var(--dim); font-size: .9em; }
.plane .part.healthy > span { color: var(--good); } .plane .part.error { border-color: var(--error); } .plane .part.error > span { color: var(--error); } .plane .part.error small { color: var(--fg); } .old .plane .part.healthy > span { color: var(--dim); } .plane .part.unknown { border-style: dashed; }
`;

/** Symbols for the states, so that color is not required. */
const signs = { healthy: '✓', error: '✕', unknown: '?' } as const;

/** The API server with its etcd, and below them each node of the control plane with its components. */
export function controlPlaneSection({ apiServer, storage, storageNote, storageUrls, nodes }: ControlPlane): Html {
	const components = new Set(nodes.flatMap(node => node.components.map(({ component }) => component)));
	return html`<section class="plane">
		<h2>${t('Control plane')}</h2>
		<div class="path">
			${part(t('API server'), apiServer)}<span class="arrow" aria-hidden="true">→</span>${part('etcd', storage)}
		</div>
		${storageNote === undefined ? undefined : html`<p class="dim">${storageNote} ${storageUrls.map(url => html`<code>${url}</code> `)}</p>`}
		${
			nodes.length === 0
				? undefined
				: html`<ul class="hosts">
						${nodes.map(node => host(node, components))}
					</ul>`
		}
	</section>`;
}

/** Each node has a row for every component of any node, so that a missing pod stands out. */
function host({ name, state, components }: ControlPlaneNode, all: ReadonlySet<ComponentState['component']>): Html {
	const labels = [
		['etcd', 'etcd'],
		['kube-apiserver', t('API server')],
		['kube-controller-manager', t('Controller manager')],
		['kube-scheduler', t('Scheduler')],
	] as const;
	const rows = labels
		.filter(([component]) => all.has(component))
		.flatMap(([component, label]) => {
			const own: readonly PartState[] = components.filter(each => each.component === component);
			const shown = own.length > 0 ? own : [{ level: 'unknown', text: t('no pod') } as const];
			return shown.map(each => html`<li>${part(label, each)}</li>`);
		});
	return html`<li class="host">
		${part(name, state ?? { level: 'unknown', text: t('state unknown') })}
		${
			rows.length === 0
				? undefined
				: html`<ul>
						${rows}
					</ul>`
		}
	</li>`;
}

function part(label: string, { level, text }: PartState): Html {
	return html`<div class="part ${level}">
		<span aria-hidden="true">${signs[level]}</span><b>${label}</b> <small>${text}</small>
	</div>`;
}
