import type { Memento } from 'vscode';
import { etcdOfferOf } from '../../app/kubernetes/etcd-offer.ts';
import { t } from '../../base/localize.ts';
import { notesOn } from '../../kubernetes/analysis/etcd/etcd-route-facts.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { Facts } from '../../model/facts.ts';
import { actions } from '../../report/page/findings-section.ts';
import { html, prose, type Html } from '../../report/page/html.ts';
import type { PageAction } from '../../report/page/links.ts';
import { commandLink, pageCommands } from '../page/command-link.ts';
import { EtcdMemory } from './etcd-memory.ts';

/** The button that asks for more access to etcd, if there is more to allow. */
export function findAccessAction(memento: Memento, entry: ContextEntry, facts: Partial<Facts>): PageAction | undefined {
	const options = new EtcdMemory(memento, entry).options();
	return etcdOfferOf(facts, options)?.action === 'allow' && options.route !== 'exec'
		? { label: t('Allow Access to etcd…'), href: commandLink(pageCommands.allowAccess, entry.key) }
		: undefined;
}

/** For the page of a context: how deep Quorum looks into etcd, with a button for the next step. */
export function etcdAccessPart(
	memento: Memento,
	entry: ContextEntry,
	facts: Partial<Facts>,
	inHeader: readonly PageAction[],
): Html | undefined {
	const memory = new EtcdMemory(memento, entry);
	const offer = etcdOfferOf(facts, memory.options());
	const link = (label: string, command: string): PageAction => ({ label, href: commandLink(command, entry.key) });
	const links: PageAction[] = [];
	const urls = offer?.action === 'connect' ? memory.reachable(offer.urls) : [];
	if (offer?.action === 'connect') {
		const href = commandLink(pageCommands.addConnection, ...(urls.length > 0 ? [urls.join(',')] : []));
		links.push({ label: t('Connect to etcd Directly…'), href, isMain: true });
	} else if (offer?.action === 'allow') {
		links.push({ ...link(t('Allow Access to etcd…'), pageCommands.allowAccess), isMain: !memory.allowed });
	} else if (offer?.action === 'certificates') {
		links.push(link(t('Set etcd Client Certificates…'), pageCommands.chooseCertificates));
	}
	if (memory.allowed) {
		links.push(link(t('Revoke Access'), pageCommands.revokeAccess));
	}
	// The offer already names the access that was used.
	const { used: _used, ...access } = facts.etcdAccess ?? {};
	const notes = offer && 'steps' in access ? notesOn(access) : listAccessNotes(facts);
	return offer || notes.length > 0
		? html`<section class="access" aria-label="${t('Access to etcd')}">
				<p class="dim">${offer?.text} ${urls.map(url => html`<code>${url}</code> `)} ${prose(notes.join(' '))}</p>
				${actions(links.filter(({ href }) => inHeader.every(each => each.href !== href)))}
			</section>`
		: undefined;
}

/** The notes of a report that `etcdAccessPart` replaces. */
export function listAccessNotes({ etcdAccess, apiServerMetrics }: Partial<Facts>): string[] {
	return etcdAccess ? notesOn(etcdAccess, apiServerMetrics) : [];
}
