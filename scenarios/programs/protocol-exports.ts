/** The testbed's short entry, with the same `scenario` as the main entry has. */
export * from '../protocol-exports.ts';
export { scenario } from './scenario.ts';
