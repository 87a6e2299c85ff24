import { ofClient } from './known-seeds.ts';
import { sampled, testClientBugs } from './proof.test-support.ts';

testClientBugs(ofClient.filter((row) => !sampled.includes(row)));
