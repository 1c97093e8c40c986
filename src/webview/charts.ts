import uPlot from 'uplot';
import { detailedMs, figures } from '../model/trends.ts';
import type { ChartData } from '../report/page/chart-data.ts';
import { createOptions, toColumns, type ChartFrame } from './chart-options.ts';

/** The time axis of a cluster that was just opened. */
const minSpanMs = 60_000;

interface Drawn {
	readonly plot: uPlot;
	/** The labels of the members for which it was created. */
	readonly labels: string;
}

/** Draws into the elements with `data-figure`, and follows their size, the theme and the chosen time range. */
export class Charts {
	readonly #drawn = new Map<Element, Drawn>();
	readonly #sizes = new ResizeObserver(entries => {
		for (const { target } of entries) {
			this.#drawn.get(target)?.plot.setSize({ width: target.clientWidth, height: target.clientHeight });
		}
	});
	#data: ChartData = { at: 0, members: [] };

	constructor() {
		// VS Code sets the colors of a theme as variables of the root element, and its kind as a class of the body.
		const theme = new MutationObserver(() => this.#drawn.forEach(({ plot }) => plot.redraw(false, true)));
		theme.observe(document.documentElement, { attributeFilter: ['style'] });
		theme.observe(document.body, { attributeFilter: ['class'] });
		document.addEventListener('change', () => this.show(this.#data));
	}

	/** Without `data`, only frames that are new in the page are drawn. */
	show(data: ChartData | undefined): void {
		this.#data = data ?? this.#data;
		const { members } = this.#data;
		const labels = JSON.stringify(members.map(({ label }) => label));
		for (const [element, drawn] of this.#drawn) {
			if (!element.isConnected || drawn.labels !== labels) {
				drawn.plot.destroy();
				element.replaceChildren();
				this.#sizes.unobserve(element);
				this.#drawn.delete(element);
			}
		}
		for (const figure of members.length > 0 ? figures : []) {
			const element = document.querySelector<HTMLElement>(`[data-figure="${figure}"]`);
			if (element && (data || !this.#drawn.has(element))) {
				this.#draw({ element, figure, members }, labels);
			}
		}
	}

	#draw(frame: ChartFrame, labels: string): void {
		const plot = this.#drawn.get(frame.element)?.plot ?? this.#create(frame, labels);
		plot.batch(() => {
			plot.setData(toColumns(frame), false);
			plot.setScale('x', this.#findRange());
		});
	}

	#create(frame: ChartFrame, labels: string): uPlot {
		const { element } = frame;
		const readout = element.appendChild(document.createElement('div'));
		readout.className = 'readout';
		const plot = new uPlot(createOptions(frame, readout), toColumns(frame), element);
		this.#drawn.set(element, { plot, labels });
		this.#sizes.observe(element);
		return plot;
	}

	/** The same for all charts. It ends now, also if no member responds. */
	#findRange(): { readonly min: number; readonly max: number } {
		const { at, members } = this.#data;
		const chosenMs = Number(document.querySelector<HTMLInputElement>('[name="span"]:checked')?.value ?? detailedMs);
		const knownMs = at - Math.min(...members.map(({ lines }) => lines.size[0]?.at ?? at));
		return { min: at - Math.max(minSpanMs, Math.min(chosenMs, knownMs)), max: at };
	}
}
