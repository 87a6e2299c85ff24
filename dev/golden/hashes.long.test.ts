import { testCommittedRuns } from './hashes.test-support.ts';

testCommittedRuns([2, 3, 4]);
