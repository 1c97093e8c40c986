import { join } from 'node:path';
import { buildGo, pinnedVersion } from './go-build.mjs';
import { cacheDir, exeSuffix } from './paths.mjs';
import { publish } from './publish.mjs';

const goModule = 'helm.sh/helm/v4';

/** Helm from the cache, else built once from `test/servers/go/helm`. After kubectl 1.36, most of its packages are compiled. */
export async function ensureHelm() {
	const version = pinnedVersion('helm', goModule);
	const dir = join(cacheDir(), 'helm', version);
	const stamps = { [`${goModule}/internal/version.version`]: `v${version}` };
	const fresh = await publish(dir, draft => buildGo('helm', `${goModule}/cmd/helm`, join(draft, 'helm'), stamps));
	return { file: join(dir, `helm${exeSuffix}`), version, source: fresh ? 'made' : 'cache' };
}
