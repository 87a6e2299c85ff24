/** Ends with exit code 0 if programs work on this Node. Otherwise it prints what went wrong. */
import { trustNode } from '../runtime/check-node.ts';
import { selfTest } from './self-test.ts';

trustNode();
const problem = await selfTest();
if (problem !== null) {
  process.stdout.write(problem);
  process.exitCode = 1;
}
