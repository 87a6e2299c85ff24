/** A command needs these only if the project has known findings. They load together. */
export { setKnownAside, unseenOf, wideEntriesAmong } from './apply-known.ts';
export { stateOfRepro } from './repro-state.ts';
export { coversOf, identityIn } from './covers.ts';
export { KnownFile } from './known-file.ts';
