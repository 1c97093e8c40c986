import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildGo, pinnedVersion } from './go-build.mjs';
import { cacheDir, exeSuffix, root } from './paths.mjs';
import { publish } from './publish.mjs';

const goModule = 'kubernetes-1.36';

/** A program around the YAML parser of Kubernetes: from the cache, else built once for each version of its source. */
export async function ensureYamlParser() {
	const version = pinnedVersion(goModule, 'sigs.k8s.io/yaml');
	const source = readFileSync(join(root, 'test', 'servers', 'go', goModule, 'parse-yaml', 'main.go'));
	const dir = join(
		cacheDir(),
		'parse-yaml',
		`${version}-${createHash('sha256').update(source).digest('hex').slice(0, 8)}`,
	);
	const fresh = await publish(dir, draft => buildGo(goModule, './parse-yaml', join(draft, 'parse-yaml')));
	return { file: join(dir, `parse-yaml${exeSuffix}`), version, source: fresh ? 'made' : 'cache' };
}
