/** The action for GitHub, parsed. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { root } from './installed-package.test-support.ts';

export const text = readFileSync(join(root, 'action.yml'), 'utf8');
export const action = parse(text) as {
  readonly inputs: { readonly [name: string]: { readonly default: string } };
  readonly runs: {
    readonly steps: readonly {
      readonly run?: string;
      readonly env?: { readonly [n: string]: string };
      readonly with?: { readonly path: string };
    }[];
  };
};
export const [step, upload] = action.runs.steps;
