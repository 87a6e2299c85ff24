import { others, proofs, wrongAnswers } from './known-seeds.ts';
import { testPlantedRuns } from './proof.test-support.ts';

/** Some runs are in two lists. */
const runs = new Map([...wrongAnswers, ...others].map((run) => [run.join(' '), run]));
for (const run of proofs) runs.delete(run.join(' '));

testPlantedRuns([...runs.values()]);
