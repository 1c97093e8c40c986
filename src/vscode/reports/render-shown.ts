import { render } from '../../app/render.ts';
import { controlPlaneOf } from '../../kubernetes/analysis/control-plane.ts';
import type { Course } from '../../model/course.ts';
import type { Format } from '../../report/index.ts';
import { toPageMarkdown } from '../../report/page/page-markdown.ts';
import { toHtml } from '../../report/page/page.ts';
import type { SessionRun } from '../session.ts';

/** What the page of a cluster shows, as a file. Only the formats for people have the timeline. */
export function renderShown(run: SessionRun, course: Course | undefined, format: Format, quorum: string): string {
	const { source, report, collected, earlier = [], checks = [] } = run;
	const { facts } = collected;
	switch (format) {
		case 'markdown':
			return toPageMarkdown({ name: source.name, report, course }, quorum);
		case 'html':
			return toHtml({ report, facts, controlPlane: controlPlaneOf(facts), earlier, checks, course }, quorum);
		default:
			return render(run, format, quorum);
	}
}
