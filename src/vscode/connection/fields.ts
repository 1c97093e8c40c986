import { type Uri, window, workspace } from 'vscode';
import { t } from '../../base/localize.ts';
import { endpointProblem, normalizeEndpoint } from '../../etcd/connection/connection.ts';
import { askFolder } from './ask-folder.ts';
import { browseFile } from './browse-file.ts';
import { secured, splitEndpoints, withText, type Draft, type Security } from './draft.ts';
import { findFileProblem, isEncryptedKey, type FileField } from './file-problems.ts';
import { absolutePath } from './local-paths.ts';
import { askChoice, askText, isLeft, type Choice, type Text } from './steps.ts';
import { back, type Step } from './take-steps.ts';

export type TextField =
	FileField | 'endpoints' | 'discoverySrv' | 'passphrase' | 'serverName' | 'user' | 'password' | 'paths';

/** The last text of each field, also if it was invalid or the user went back. A step starts with it. */
export type Typed = Map<string, string>;

interface Field {
	applies?(draft: Draft): boolean;
	text(draft: Draft): Text;
	set(draft: Draft, text: string): Draft | Promise<Draft>;
}

/** The steps that ask for these fields. */
export function stepsOf(names: readonly TextField[], typed: Typed): Step<Draft>[] {
	return names.map(name => ({
		applies: draft => fields[name].applies?.(draft) ?? true,
		isUncounted: name === 'passphrase',
		async ask(draft, place) {
			const text = fields[name].text(draft);
			const value = typed.get(name) ?? text.value;
			const answer = await askText(place, { ...text, value, keep: kept => typed.set(name, kept) });
			return isLeft(answer) ? answer : fields[name].set(draft, answer);
		},
	}));
}

/** `without` are choices that cannot work. */
export function securityStep(without: readonly Security[] = []): Step<Draft> {
	return {
		applies: () => true,
		isUncounted: true,
		async ask(draft, place) {
			const choices: Choice<Security | 'folder'>[] = [
				{ label: t('TLS with a folder of certificates…'), description: t('Quorum finds the files'), value: 'folder' },
				...securityChoices().filter(({ value }) => !without.includes(value)),
			];
			const current = draft.hasFoundFiles ? 'folder' : (draft.security ?? 'folder');
			for (;;) {
				const chosen = await askChoice(place, t('Select how to secure the connection'), choices, current);
				if (isLeft(chosen)) {
					return chosen;
				}
				const answer = chosen.value === 'folder' ? await askFolder(draft, place.title) : secured(draft, chosen.value);
				if (answer !== back) {
					return answer;
				}
			}
		},
	};
}

export function securityChoices(): Choice<Security>[] {
	return [
		{ label: t('TLS with certificate files'), value: 'files' },
		{ label: t('TLS with the kubeadm certificates'), description: '/etc/kubernetes/pki/etcd', value: 'kubeadm' },
		{ label: t('TLS with the system CA certificates'), value: 'system' },
		{ label: t('No TLS (plain HTTP)'), value: 'plain' },
		{
			label: t('⚠ TLS without verification'),
			description: t('an attacker can impersonate the cluster'),
			value: 'unverified',
		},
	];
}

export function hasFiles({ security }: Draft): boolean {
	return security === 'files' || security === 'unverified';
}

const fields: Readonly<Record<TextField, Field>> = {
	endpoints: {
		text: ({ connection }) => ({
			prompt: t('Client URLs of one or more members, separated by commas'),
			placeholder: 'https://10.0.0.1:2379, https://10.0.0.2:2379',
			value: connection.endpoints.join(', '),
			problem: endpointsProblem,
		}),
		set(draft, text) {
			const typedEndpoints = splitEndpoints(text);
			const endpoints = typedEndpoints.map(each => normalizeEndpoint(each, true));
			return { ...draft, typedEndpoints, connection: { ...withText(draft.connection, 'discoverySrv', ''), endpoints } };
		},
	},
	discoverySrv: {
		text: ({ connection }) => ({
			prompt: t('Domain whose SRV records contain the members'),
			placeholder: 'example.com',
			value: connection.discoverySrv ?? '',
			problem: text => (/^[\w-]+(\.[\w-]+)*\.?$/.test(text) ? undefined : t('Not a valid domain name.')),
		}),
		set: (draft, discoverySrv) => ({ ...draft, connection: { ...draft.connection, endpoints: [], discoverySrv } }),
	},
	caFile: fileField('caFile', () => t('CA certificate file (PEM). Leave empty to trust the system CA certificates.')),
	certFile: fileField('certFile', () => t('Client certificate file (PEM). Leave empty if etcd does not require one.')),
	keyFile: fileField('keyFile', () => t('Private key file for the client certificate (PEM)')),
	passphrase: {
		applies: draft => draft.isKeyEncrypted,
		text: ({ connection, secrets }) => ({
			prompt: t('Passphrase of the private key. It is saved in the secret storage.'),
			value: secrets.passphrase ?? '',
			isSecret: true,
			problem: passphrase => findFileProblem('keyFile', connection, passphrase),
		}),
		set: (draft, passphrase) => ({ ...draft, secrets: { ...draft.secrets, passphrase } }),
	},
	serverName: {
		text: ({ connection }) => ({
			prompt: t('Host name expected in the server certificates. Leave empty to use the host name of the endpoint.'),
			value: connection.serverName ?? '',
		}),
		set: (draft, text) => ({ ...draft, connection: withText(draft.connection, 'serverName', text) }),
	},
	user: {
		text: ({ connection }) => ({
			prompt: t('User name in etcd. Leave empty if etcd does not require one.'),
			value: connection.user ?? '',
		}),
		set: (draft, text) => ({ ...draft, hasUser: text !== '', connection: withText(draft.connection, 'user', text) }),
	},
	password: {
		applies: draft => draft.hasUser,
		text: ({ secrets }) => ({
			prompt: t('Password. It is saved in the secret storage.'),
			value: secrets.password ?? '',
			isSecret: true,
		}),
		set: (draft, password) => ({ ...draft, secrets: { ...draft.secrets, password } }),
	},
	paths: {
		text: ({ connection }) => ({
			prompt: t(
				'Workspace files or folders that configure this cluster, separated by commas. Leave empty to use the files that match it.',
			),
			placeholder: 'clusters/prod, etcd.yaml',
			value: connection.paths?.join(', ') ?? '',
			browse: browsePath,
		}),
		set(draft, text) {
			const { paths: _, ...connection } = draft.connection;
			const paths = text.split(',').flatMap(path => path.trim() || []);
			return { ...draft, connection: paths.length > 0 ? { ...connection, paths } : connection };
		},
	},
};

function fileField(field: FileField, prompt: () => string): Field {
	return {
		applies: draft =>
			hasFiles(draft) && !draft.hasFoundFiles && (field !== 'keyFile' || draft.connection.certFile !== undefined),
		text: ({ connection }) => ({
			prompt: prompt(),
			value: connection[field] ?? '',
			browse: browseFile,
			problem: text => findFileProblem(field, withText(connection, field, absolutePath(text))),
		}),
		async set(draft, text) {
			const changed = withText(draft.connection, field, absolutePath(text));
			const connection =
				changed.certFile === undefined && field === 'certFile' ? withText(changed, 'keyFile', '') : changed;
			const isKeyEncrypted = field === 'caFile' ? draft.isKeyEncrypted : await isEncryptedKey(connection.keyFile);
			return { ...draft, connection, isKeyEncrypted };
		},
	};
}

function endpointsProblem(text: string): string | undefined {
	const endpoints = splitEndpoints(text);
	return endpoints.length === 0
		? t('Enter at least one endpoint.')
		: endpoints.map(endpointProblem).find(problem => problem !== undefined);
}

async function browsePath(): Promise<string | undefined> {
	const chosen = await window.showOpenDialog({ canSelectFolders: true, canSelectFiles: true, canSelectMany: true });
	return chosen?.map((uri: Uri) => workspace.asRelativePath(uri, false)).join(', ');
}
