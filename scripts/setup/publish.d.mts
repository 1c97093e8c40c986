export function publish(target: string, fill: (draft: string) => Promise<void>): Promise<boolean>;
