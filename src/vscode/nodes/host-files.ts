export * from '../../host/host-files.ts';
