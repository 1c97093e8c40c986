import { enableCompileCache } from 'node:module';
import { join } from 'node:path';

const folder = join(import.meta.dirname, '..', '..', 'node_modules', '.cache', 'compiled');

/** For a test that starts `src/cli.ts`. Other programs that tests start must not get it. */
export const withCompileCache = { NODE_COMPILE_CACHE: folder };

// Without it, each test process strips the types of up to 2,000 files again.
enableCompileCache(folder);
