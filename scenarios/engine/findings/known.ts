/** A command needs these only if the project has known findings. They load together. */
export { setKnownAside, unseenOf } from './apply-known.ts';
export { stateOfRepro } from './repro-state.ts';
export { coversOf, identityIn, warningsAbout } from './former-entries.ts';
export { KnownFile } from './known-file.ts';
export { wideEntriesOf } from './wide-entries.ts';
