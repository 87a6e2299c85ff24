/** A worker needs these only after a violation. They share most of their code. */
export { runWhatIf } from '../replay/what-if.ts';
export { exactTest } from '../shrink/exact-test.ts';
export { tryOtherSeeds } from '../shrink/other-seeds.ts';
export { shrinkRepro } from '../shrink/shrink-repro.ts';
