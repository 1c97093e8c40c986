import { t } from '../../base/localize.ts';
import { html, type Html } from '../../report/page/html.ts';
import { commandLink } from './command-link.ts';
import type { Candidate, PlacedRun } from '../files/own-files.ts';

const command = 'quorum.chooseClusterFiles';

/** More files than this are chosen in a list. */
const maxAsked = 3;

/** For the cluster page: asks about the files without evidence, or else says how many files are used. */
export function filesPart({ source, candidates = [], isOfOtherFiles }: PlacedRun): Html | undefined {
	if (candidates.length === 0) {
		return undefined;
	}
	const unknown = candidates.filter(({ answer }) => answer === 'unknown');
	const own = candidates.filter(({ answer }) => answer === 'yes');
	const choose = html`<a href="${commandLink(command, source.key)}">${t('Choose Files…')}</a>`;
	const question = ({ path, uri, reason }: Candidate) =>
		html`<p class="note actions">
			<span>${t('Does {0} belong to this cluster?', path)} <span class="dim">${reason}</span></span>
			<a href="${commandLink('quorum.showFinding', uri)}">${t('Open File')}</a>
			<a href="${commandLink(command, source.key, uri, true)}">${t('Yes')}</a>
			<a href="${commandLink(command, source.key, uri, false)}">${t('No')}</a>
		</p>`;
	const questions =
		unknown.length > maxAsked
			? [
					html`<p class="note">
						${t('{0} files may belong to this cluster. They get no findings until you choose them.', unknown.length)}
						${choose}
					</p>`,
				]
			: unknown.map(question);
	const pending = isOfOtherFiles ? t('The checks use this choice from the next diagnosis on.') : undefined;
	return html`${questions}
		<p class="dim">
			${t('Files of this cluster: {0} of {1}.', own.length, candidates.length)} ${pending}
			${unknown.length > maxAsked ? undefined : choose}
		</p>`;
}
