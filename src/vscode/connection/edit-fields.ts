import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { PlanPart } from '../operations/plan-part.ts';
import { draftOf, guessedPlain, pointsElsewhere, secretsOf, type Draft } from './draft.ts';
import { securityChoices, securityStep, stepsOf, type TextField, type Typed } from './fields.ts';
import { resolvePaths } from './local-paths.ts';
import { askNewName } from './rename.ts';
import type { SavedConnection } from './saved-connection.ts';
import { askChoice, isLeft, type Choice } from './steps.ts';
import { away, back, takeFurtherSteps, type Left } from './take-steps.ts';
import { testAndTell } from './test-connection.ts';
import { confirmPlainPassword, findBadFile, findSchemes } from './try-draft.ts';
import { waitForDiagnosis } from './wait-for-diagnosis.ts';

type Row = TextField | 'name' | 'security' | 'discover' | 'test' | 'done';

/** Fields that are only valid together. */
const following: Partial<Record<Row, readonly TextField[]>> = {
	security: ['caFile', 'certFile', 'keyFile', 'passphrase'],
	certFile: ['keyFile', 'passphrase'],
	keyFile: ['passphrase'],
	user: ['password'],
};

/** Lists the fields of a user connection, and saves each change at once. Returns the connection as it is in the end. */
export async function editFields(app: App, first: SavedConnection): Promise<SavedConnection> {
	const typed: Typed = new Map();
	let saved = first;
	let row: Row | undefined;
	for (;;) {
		saved = (await app.connections.find(saved.key)) ?? saved;
		const draft = draftOf(resolvePaths(saved), await app.connections.secretsOf(saved));
		const title = t('Edit {0}', saved.connection.name);
		const placeholder = t('Select a field. Each change is saved at once.');
		const chosen: Choice<Row> | Left = await askChoice(
			{ title, step: 1, totalSteps: 1 },
			placeholder,
			rowsOf(draft),
			row,
		);
		if (isLeft(chosen) || chosen.value === 'done') {
			return saved;
		}
		row = chosen.value;
		if (row === 'test') {
			await testAndTell(app, saved);
			return saved;
		}
		if (row === 'name') {
			saved = (await askNewName(app, saved)) ?? saved;
			continue;
		}
		const answer = await askField(title, row, draft, typed);
		if (answer === away) {
			return saved;
		}
		if (answer !== back) {
			saved = await save(app, saved, answer);
			typed.clear();
		}
	}
}

/** Asks for the user and the password, and connects with them. */
export async function editLogin(app: App, saved: SavedConnection): Promise<SavedConnection> {
	const draft = draftOf(resolvePaths(saved), await app.connections.secretsOf(saved));
	const answer = await askField(t('Sign In to {0}', saved.connection.name), 'user', draft, new Map());
	if (isLeft(answer)) {
		return saved;
	}
	const changed = await save(app, saved, answer);
	app.clusters.refresh(changed.key);
	return changed;
}

async function askField(
	title: string,
	row: Exclude<Row, 'name' | 'test' | 'done'>,
	draft: Draft,
	typed: Typed,
): Promise<Draft | Left> {
	if (row === 'discover') {
		return { ...draft, connection: { ...draft.connection, discover: !draft.connection.discover } };
	}
	const steps = [row === 'security' ? [securityStep()] : stepsOf([row], typed), stepsOf(following[row] ?? [], typed)];
	const usesFiles = row !== 'security' && draft.security !== 'plain' && draft.security !== 'unverified';
	let answer = await takeFurtherSteps<Draft>(title, steps.flat(), usesFiles ? { ...draft, security: 'files' } : draft);
	if (!isLeft(answer) && (answer.security === 'kubeadm' || answer.hasFoundFiles) && (await findBadFile(answer))) {
		const files = stepsOf(following.security ?? [], new Map());
		answer = await takeFurtherSteps<Draft>(title, files, { ...answer, security: 'files', hasFoundFiles: false });
	}
	if (isLeft(answer)) {
		return answer;
	}
	// A connection with TLS does not lose it because of a guess.
	const changed = draft.security === 'plain' ? await findSchemes(answer) : answer;
	if (!changed) {
		return back;
	}
	const known = draft.hasUser ? draft.connection.endpoints : [];
	const plain = row === 'endpoints' ? guessedPlain(changed) : changed.connection.endpoints;
	const exposed = plain.filter(url => url.startsWith('http:') && !known.includes(url));
	return changed.hasUser && exposed.length > 0 && !(await confirmPlainPassword(exposed)) ? back : changed;
}

/** A connection that points elsewhere is locked again, and loses its password and all that is known about its cluster. */
async function save(app: App, shown: SavedConnection, draft: Draft): Promise<SavedConnection> {
	await waitForDiagnosis(app, shown.key);
	if (JSON.stringify(await app.connections.find(shown.key)) !== JSON.stringify(shown)) {
		// Saving would undo that change, for example a lock.
		throw new ExpectedError(t('{0} was changed elsewhere in the meantime. Edit it again.', shown.connection.name), {
			next: 'edit-connection',
		});
	}
	if (!pointsElsewhere(shown.connection, draft.connection)) {
		return app.connections.save(draft.connection, secretsOf(draft), shown);
	}
	await PlanPart.refuseWhileRunning(shown.key);
	const { access: _, ...connection } = draft.connection;
	const saved = await app.connections.save(connection, secretsOf({ ...draft, hasUser: false }), shown);
	app.openKeys.close(shown.key);
	app.clusters.forget(shown.key);
	return saved;
}

function rowsOf({ connection, security, secrets, hasUser }: Draft): Choice<Row>[] {
	const row = (value: Row, label: string, description: string | undefined): Choice<Row> => ({
		value,
		label,
		description: description || t('none'),
	});
	const rows = [
		row('name', t('Name'), connection.name),
		row('endpoints', t('Endpoints'), connection.endpoints.join(', ')),
		row('discoverySrv', t('DNS SRV records of a domain'), connection.discoverySrv),
		row('security', 'TLS', securityChoices().find(({ value }) => value === security)?.label),
	];
	if (security !== 'plain') {
		rows.push(row('caFile', t('CA certificate'), connection.caFile));
		rows.push(row('certFile', t('Client certificate'), connection.certFile));
		if (connection.certFile !== undefined) {
			rows.push(row('keyFile', t('Private key'), connection.keyFile));
		}
		rows.push(row('serverName', t('Server name'), connection.serverName));
	}
	rows.push(row('user', t('User'), connection.user));
	if (hasUser) {
		rows.push(row('password', t('Password'), secrets.password === undefined ? undefined : '••••••••'));
	}
	const members = connection.discover ? t('All members in the member list') : t('Only the specified endpoints');
	return [
		...rows,
		row('paths', t('Workspace files'), connection.paths?.join(', ')),
		row('discover', t('Members to query'), members),
		{ value: 'test', label: withIcon('plug', t('Test Connection')) },
		{ value: 'done', label: withIcon('check', t('Done')) },
	];
}

function withIcon(icon: string, label: string): string {
	return `$(${icon}) ${label}`;
}
