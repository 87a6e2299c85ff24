/** The process of `requireServable`. It imports a machine, and reports a failure on descriptor 3. */
import { writeFileSync } from 'node:fs';
import { importMachine } from './machine-file.ts';
import { failureOf } from './machine-refusal.ts';

try {
  await importMachine(process.argv[2] ?? '');
} catch (error) {
  writeFileSync(3, JSON.stringify(failureOf(error)));
  // Node now prints the error with its line, which the error itself may not have.
  throw error;
}
// The module may have left a timer running.
process.exit(0);
