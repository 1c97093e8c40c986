/** As printed on the command line and in SARIF. */
export type Severity = 'error' | 'warning' | 'info';

/** Most urgent first. */
export const severities: readonly Severity[] = ['error', 'warning', 'info'];
