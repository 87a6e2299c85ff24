/**
 * States that are small sets of possible cases, without those that another one covers. `stands`: whether `a`
 * allows all that `b` allows.
 */

export function undominated<Case>(all: readonly Case[], stands: (a: Case, b: Case) => boolean): Case[] {
  let kept: Case[] = [];
  for (const one of all) {
    if (!kept.some((k) => stands(k, one))) kept = [...kept.filter((k) => !stands(one, k)), one];
  }
  return kept;
}

/** `Model.covers` for such states. */
export function coversBy<Case>(
  stands: (a: Case, b: Case) => boolean,
): (a: readonly Case[], b: readonly Case[]) => boolean {
  return (a, b) => b.every((y) => a.some((x) => stands(x, y)));
}
