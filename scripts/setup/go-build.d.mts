/** The version of `dependency` that the module NAME pins; undefined without such a module. */
export function pinnedVersion(name: string, dependency: string): string | undefined;
