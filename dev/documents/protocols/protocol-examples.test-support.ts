/** Importing this sets up a folder and its hooks. So only one test file of each process may import it. */
import { projectOf, recipe } from '../manual.test-support.ts';

export const project = projectOf([
  'protocols/write-a-protocol',
  recipe('register'),
  recipe('streamed-log'),
  'testbed/properties',
  'testbed/scenarios',
  'histories/check',
]);
