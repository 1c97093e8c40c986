import type { AuthorityChange, CertificateChange, MachineWork } from '../../model/changes/machine-change.ts';
import { makePrivateFolder, noWork, writeLines } from './work-commands.ts';

const installIfSigner =
	'ca=$1 file=$2; shift 2; openssl verify -no-CApath -CAfile "$ca" "$@" && install -b -m 644 "$ca" "$file"';

const installIfPair =
	'key=$(openssl pkey -pubout -passin pass: -in "$3") && [ "$key" = "$(openssl x509 -noout -pubkey -in "$1")" ] && install -b -m 644 "$1" "$2" || { echo "$2 was not replaced: the old certificate does not match $3" >&2; false; }';

export function installAuthority(change: AuthorityChange): MachineWork {
	return installChecked(change, installIfSigner, change.signed);
}

export function installCertificate(change: CertificateChange): MachineWork {
	return installChecked(change, installIfPair, [change.keyPath]);
}

/** `script` gets the copy, the file to replace, and `proofs`. */
function installChecked(
	{ path, der, backup }: AuthorityChange | CertificateChange,
	script: string,
	proofs: readonly string[],
): MachineWork {
	const [copy, old] = [`${backup}/${path.slice(1).replaceAll('/', '-')}`, `${path}~`];
	const lines = ['-----BEGIN CERTIFICATE-----', ...(der.match(/.{1,64}/g) ?? []), '-----END CERTIFICATE-----'];
	const commands = [
		makePrivateFolder(backup),
		writeLines(copy, lines),
		// One command, so that a person who pastes them all installs nothing that has failed the test.
		['sh', '-c', script, 'sh', copy, path, ...proofs],
	];
	return { ...noWork, files: [path, old, copy], commands };
}
