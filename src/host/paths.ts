export * from '../base/host-paths.ts';
