import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir } from '../../support/temp-dir.ts';

const good = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n';
const bad = `${good}clusterName: 1\n`;
let folder: string;

function write(name: string, content: string | Uint8Array): void {
	mkdirSync(dirname(join(folder, name)), { recursive: true });
	writeFileSync(join(folder, name), content);
}

const lint = (...args: string[]) => runInProcess(['lint', ...args], folder);
const link = (target: string) => symlinkSync(target, join(folder, 'vars.yaml'));

describe('Lint of a folder', () => {
	beforeEach(() => {
		folder = join(makeTempDir('lint'), 'repository');
		write('good.yaml', good);
		write('../sibling/vars.yaml', bad);
	});

	const harmless: Record<string, [make: () => void, reason: RegExp]> = {
		'a file of age': [() => write('secrets.yaml', 'age-encryption.org/v1\n'), /encrypted with age/],
		'a file of GnuPG': [() => write('secrets.yaml', Buffer.from('8c0d04090302ff', 'hex')), /encrypted with GnuPG/],
		'an armored file of GnuPG': [() => write('a.env', '-----BEGIN PGP MESSAGE-----\n'), /encrypted with GnuPG/],
		'a file of openssl': [() => write('secrets.json', 'Salted__12345678'), /encrypted with openssl/],
		'a dump packed with xz': [() => write('dump.yaml.xz', Buffer.from('fd377a585a00', 'hex')), /archived copy/],
		'an archived file with errors': [() => write('kubeadm-2021.yaml.gz', gzipSync(bad)), /archived copy/],
		'a link to a sibling folder': [() => link('../sibling/vars.yaml'), /outside the directory/],
		'a link to a folder': [() => link('.'), /link to a directory/],
		'a dangling link': [() => link('gone.yaml'), /target of the link is missing/],
		'a link to itself': [() => link('vars.yaml'), /target of the link is missing/],
	};
	for (const [name, [make, reason]] of Object.entries(harmless)) {
		it(`warns of ${name}, and passes`, async () => {
			make();
			const { code, stdout } = await lint('.', '--fix');
			assert.match(stdout, reason);
			assert.match(stdout, /Could not check 1 file\.\n$/);
			assert.equal(code, 0);
			assert.match(JSON.parse((await lint('.', '--format', 'json')).stdout).uncheckedFiles.join(), reason);
		});
	}

	it('checks a link and an archived file that are also named', async () => {
		link('../sibling/vars.yaml');
		write('old.yaml.gz', gzipSync(bad));
		const { code, stdout } = await lint('.', 'vars.yaml', 'old.yaml.gz');
		assert.match(stdout, /^old\.yaml\.gz:3:\d+: error[^]*^vars\.yaml:3:\d+: error/m);
		assert.equal(code, 1);
	});

	it('lets a hook pass that names an encrypted file', async () => {
		write('secrets.yaml', Buffer.from('8c0d04090302ff', 'hex'));
		assert.equal((await lint('--allow-unrelated', 'secrets.yaml')).code, 0);
	});
});

describe('lint --exclude', () => {
	const all = ['a.yaml', 'deploy/a.yaml', 'deploy/old/b (1).yaml', 'old/b.yml', 'older/c.yaml'];

	beforeEach(() => {
		folder = join(makeTempDir('lint'), 'repository');
		all.forEach(name => write(name, bad));
	});

	async function leftOut(paths: string[], ...patterns: string[]): Promise<string[]> {
		const { stdout, stderr } = await lint(...patterns.flatMap(pattern => ['--exclude', pattern]), ...paths);
		assert.equal(stderr, '');
		const lines = stdout.replaceAll(`${folder}/`, '').split('\n');
		return all.filter(name => !lines.some(line => line.startsWith(`${name}:3:`)));
	}

	for (const [patterns, expected] of [
		[['old'], ['deploy/old/b (1).yaml', 'old/b.yml']],
		[['old/'], ['deploy/old/b (1).yaml', 'old/b.yml']],
		[['./old'], ['old/b.yml']],
		[['a.yaml'], ['a.yaml', 'deploy/a.yaml']],
		[['deploy/*.yaml'], ['deploy/a.yaml']],
		[['deploy/**'], ['deploy/a.yaml', 'deploy/old/b (1).yaml']],
		[['**/old/b*.yaml'], ['deploy/old/b (1).yaml']],
		[
			['b (?).yaml', '*.yml'],
			['deploy/old/b (1).yaml', 'old/b.yml'],
		],
		[['{old,older}/[b-c].y*ml'], ['old/b.yml', 'older/c.yaml']],
		[['repository', 'a.y.ml', '[[]', ''], []],
	] as const) {
		it(`leaves out ${JSON.stringify(patterns)}, however the files are named`, async () => {
			for (const paths of [['.'], [folder], all]) {
				assert.deepEqual(await leftOut(paths, ...patterns), expected);
			}
		});
	}

	it('takes a path from the working directory, from the named folder, or from the root', async () => {
		for (const pattern of ['deploy/old', './old', join(folder, 'deploy', 'old')]) {
			assert.deepEqual(
				await leftOut(['deploy'], pattern),
				all.filter(name => name !== 'deploy/a.yaml'),
			);
		}
	});

	it('does not match the folders on the way to a named one', async () => {
		const args = ['lint', '../deploy/old', '--exclude', '.*', '--exclude', 'deploy'];
		assert.equal((await runInProcess(args, join(folder, 'older'))).code, 1);
	});

	it('neither fixes nor lists an excluded file', async () => {
		link('gone.yaml');
		write('good.yaml', good);
		const result = await lint('.', '--fix', '--exclude', 'old*', '--exclude', '*a*.yaml');
		assert.deepEqual(result, { code: 0, stdout: 'No problems found.\n', stderr: '' });
		all.forEach(name => assert.equal(readFileSync(join(folder, name), 'utf8'), bad));
	});
});
