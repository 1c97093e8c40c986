// Runs on a node. Appends a line to one of its files by a plan, and prints the outcome. Arguments: the path, the line.
import { stateFolder } from '../../src/base/node/state-folder.ts';
import { changesOf } from './node-changes.ts';

const [path, line] = process.argv.slice(2);
const changes = changesOf({ kind: 'local' }, stateFolder());
const run = await changes.diagnose();
const edit = await changes.edit(run, run.collected.facts.hosts[0], path, text => `${text}${line}\n`);
const { outcome, reported = '' } = await changes.run(await changes.plan(run, [edit]));
console.log(`${outcome}: ${reported}`);
