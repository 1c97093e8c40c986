import { writeFileSync } from 'node:fs';
import { writeCaseRows, writeDrillRows, writeRecordingRows } from './report-inputs.ts';
import { tableHead, tablePath } from './report-table.ts';

const rows = [...(await writeCaseRows()), ...(await writeDrillRows()), ...(await writeRecordingRows())];
writeFileSync(tablePath, `${[tableHead, ...rows].join('\n')}\n`);
console.log(`${tablePath} has ${rows.length} rows. Read its diff.`);
