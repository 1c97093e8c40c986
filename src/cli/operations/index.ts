import type { MakeCommand } from '../program.ts';
import { authCommand, leaseCommand } from './access-commands.ts';
import { alarmCommand } from './alarm-command.ts';
import { applyCommand } from './apply-command.ts';
import { certsCommand } from './certs-command.ts';
import { fixCommand } from './fix-command.ts';
import { grantCommand } from './grant-command.ts';
import { guideCommand } from './guide-command.ts';
import { keysCommand } from './keys-command.ts';
import { memberCommand } from './member-command.ts';
import { planCommand } from './plan-command.ts';
import { recoverCommand } from './recover-command.ts';
import { compactCommand, defragCommand, downgradeCommand, moveLeaderCommand } from './shape-commands.ts';
import { snapshotCommand } from './snapshot-command.ts';

/** Commands that can change a cluster, and related lists. */
export const operationCommands: readonly MakeCommand[] = [
	fixCommand,
	applyCommand,
	snapshotCommand,
	defragCommand,
	compactCommand,
	alarmCommand,
	memberCommand,
	moveLeaderCommand,
	downgradeCommand,
	keysCommand,
	authCommand,
	leaseCommand,
	grantCommand,
	certsCommand,
	recoverCommand,
	planCommand,
	guideCommand,
];
