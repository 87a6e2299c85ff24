import { sampled, testClientBugs } from './proof.test-support.ts';

testClientBugs(sampled);
