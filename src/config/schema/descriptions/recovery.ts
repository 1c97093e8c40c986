import { sentences } from '../../../base/localize.ts';

/** Fields of `hosts.json`. */
export const recoveryFields = sentences({
	name: 'Name of the host in the output of etcd-recovery',
	member_name: 'Name of the etcd member on the host, if it differs from the name of the host',
	host: 'Address for SSH connections to the host',
	ssh: 'SSH login of the host. etcd-recovery reads the login only here.',
	username: 'SSH user. Must be root or have sudo, to read and move etcd files.',
	password: 'Password of the SSH user. Make sure that only you can read this file, or use a private key instead.',
	private_key: 'Private key file of the SSH user',
	passphrase: 'Passphrase of the private key, if it is encrypted',
	backedup_manifest: 'Path on the host of the saved etcd manifest, which is restored at the end',
	port: 'SSH port, if the SSH configuration does not have it',
	ssh_config: 'SSH configuration to use instead of ~/.ssh/config',
	folder: 'Copy of a data directory on this machine, instead of "host"',
	unit: 'systemd service of this etcd, if the host has several',
	data_dir: 'Data directory on the host, if Quorum cannot find it',
	lost: 'Give up the data of this member',
});
