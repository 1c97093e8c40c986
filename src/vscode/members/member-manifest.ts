import { Uri, window, workspace } from 'vscode';
import { locate, locationOf } from '../../config/parse/index.ts';
import { podOfMember } from '../../kubernetes/analysis/object-of-finding.ts';
import { referenceOf } from '../../model/kubernetes.ts';
import type { MemberSummary } from '../../model/members.ts';
import type { App } from '../app.ts';
import { rangeOf } from '../findings/finding-location.ts';
import { objectUri } from '../kubernetes/object-document.ts';
import { knownFactsOf, openManifests } from '../files/manifests.ts';

/** Opens the member's own file, else its pod, else the cluster's file for all members. Undefined if there is none. */
export async function openMemberManifest(app: App, key: string, member: MemberSummary): Promise<Uri | undefined> {
	const [manifests, facts] = await Promise.all([openManifests(app, key), knownFactsOf(app, key)]);
	const { own } = manifests.sort(facts);
	const pod = podOfMember(member.name, member.endpoint, facts);
	const hasOwnFile = own.files.some(file => file.descriptions.some(({ memberName }) => memberName === member.name));
	const place = locate({ kind: 'flag', component: 'etcd', flags: ['name'], member: member.name }, own);
	const file = manifests.files.find(({ path }) => path === place?.path);
	if (place && file && (hasOwnFile || !pod)) {
		const uri = Uri.parse(file.uri);
		await window.showTextDocument(uri, { selection: rangeOf(locationOf(place, own)) });
		return uri;
	}
	const uri = pod && objectUri({ cluster: key, object: referenceOf(pod) });
	if (uri) {
		app.documents.refresh(uri);
		await window.showTextDocument(await workspace.openTextDocument(uri), { preview: true });
	}
	return uri;
}
