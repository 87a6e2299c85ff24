/** Prepares the masking of what a test prints. */
import { resolve } from 'node:path';
import { noteSecretsOfTest } from '../engine/project/own-secrets.ts';
import { callerFile } from '../engine/input/caller-folder.ts';

/** @param called the function of this package that the test has called. Call this before its first `await` */
export function noteSecretsOfCaller(called: (...args: never[]) => unknown): void {
  noteSecretsOfTest(callerFile(called) ?? resolve('[eval]'));
}
