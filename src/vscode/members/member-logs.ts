/** The released name of the command. */
export { showLogs as showMemberLogs } from '../objects/show-logs.ts';
