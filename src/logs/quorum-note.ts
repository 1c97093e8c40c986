/** Starts a line that Quorum adds to a log, such as why it cannot be followed. Such a line is no evidence. */
export const notePrefix = '[Quorum] ';
