import { X509Certificate } from 'node:crypto';
import { t } from '../../../base/localize.ts';
import { certificateAt } from '../../../host/analysis/certificates.ts';
import type { Machine } from '../../../host/analysis/machine.ts';
import { placeCertificate, restoreAuthorityFrom } from '../../../host/changes/restore-authority.ts';
import type { Change } from '../../../model/changes/change.ts';
import type { StateItem } from '../../../model/states/kept-state.ts';

/** The change that brings an earlier certificate back. None if it has expired, or if its key was replaced too. */
export function proposeOldCertificate(
	path: string,
	{ der, keyPath }: NonNullable<StateItem['certificate']>,
	machine: Machine,
): Change[] {
	const { name, state } = machine;
	const old = readCertificate(der);
	if (!old || old.validToDate.getTime() <= state.now) {
		return [];
	}
	if (keyPath === undefined) {
		const change = restoreAuthorityFrom({ der, source: t('the earlier state') }, path, machine);
		return change ? [change] : [];
	}
	const present = certificateAt(state, path);
	const hasOtherKey =
		present?.pair === 'matches' && !readCertificate(present.der ?? '')?.publicKey.equals(old.publicKey);
	const place = placeCertificate(path, name, state);
	return hasOtherKey || present?.pair === 'missing' || place.components.length === 0
		? []
		: [{ kind: 'restore-certificate', ...place, der, keyPath }];
}

/** A baseline is a file of the user, so it can have anything. */
function readCertificate(der: string): X509Certificate | undefined {
	try {
		return new X509Certificate(Buffer.from(der, 'base64'));
	} catch {
		return undefined;
	}
}
