/** The certificate library, in a bundle of its own. It needs `Reflect.getMetadata` before it loads. */
import 'reflect-metadata/lite';

export * as x509 from '@peculiar/x509';
