import { others, proofs, wrongAnswers } from './known-seeds.ts';
import { sampledProofs, testPlantedRuns } from './proof.test-support.ts';

/** Some runs are in two lists. */
const runs = new Map([...proofs, ...wrongAnswers, ...others].map((run) => [run.join(' '), run]));
for (const run of sampledProofs) runs.delete(run.join(' '));

testPlantedRuns([...runs.values()]);
