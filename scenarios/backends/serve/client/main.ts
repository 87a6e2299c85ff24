/** The module of the clients. Its workload uses only `stormglass/host` and `stormglass/notes`. */
export { catchUp, create, get, put, remove, visit } from './keys.ts';
export { lead, work } from './locks.ts';
export { groupRecovers, replaceFounder } from './operator.ts';
