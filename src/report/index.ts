import { toBrief } from './assistant/brief.ts';
import { toEtcdDiagnosis } from './etcd-diagnosis.ts';
import { toJson } from './json.ts';
import { toHtml } from './page/page.ts';
import { toMarkdown } from './markdown.ts';
import { toPrometheus } from './prometheus.ts';
import type { ReportedRun } from './run.ts';
import { toSarif } from './sarif.ts';
import { toText } from './text.ts';

/** All formats in which a report is printed or exported; `quorum` is the version of this program. */
export const formats = {
	text: run => toText(run.report, run),
	json: (run, quorum) => toJson(run.report, quorum),
	sarif: toSarif,
	markdown: toMarkdown,
	html: toHtml,
	'etcd-diagnosis': toEtcdDiagnosis,
	prometheus: toPrometheus,
	brief: run => toBrief(run.report),
} satisfies Record<string, (run: ReportedRun, quorum: string) => string>;

export type Format = keyof typeof formats;
