import assert from 'node:assert';
import { halfDone } from './half-done.ts';
import type { TrialKind } from './kind.ts';
import { race } from './race.ts';

export const trialKinds: readonly TrialKind[] = [race, halfDone];

export function kindOf({ kind }: { readonly kind: string }): TrialKind {
  const found = trialKinds.find(({ id }) => id === kind);
  assert(found !== undefined, `the reader of repros lets no unknown kind pass, such as ${kind}`);
  return found;
}
