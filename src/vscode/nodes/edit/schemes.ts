/** The read-only view of a file that can be edited on its host. Its text is that of the diagnosis. */
export const viewScheme = 'quorum-host';
/** The real file of a host, with placeholders for its secrets. */
export const draftScheme = 'quorum-node';
