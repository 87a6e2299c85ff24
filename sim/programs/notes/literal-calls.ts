/** Finds the texts of `sometimes('…')` in a file, so that a campaign also knows those that never run. */
import { runInThisContext } from 'node:vm';
import tokens from 'js-tokens';

export function textsOfSometimes(code: string): readonly string[] {
  if (!code.includes('sometimes')) return [];
  const all = [...tokens(code)].filter(({ type }) => !/Comment|WhiteSpace|LineTerminator/.test(type));
  return all.flatMap(({ type, value }, at) => {
    if (type !== 'IdentifierName' || value !== 'sometimes') return [];
    // Compilers write `(0, notes.sometimes)('…')`.
    const from = all[at + 1]?.value === ')' ? at + 2 : at + 1;
    const [open, text, after] = all.slice(from, from + 3);
    const isLiteral = text?.type === 'StringLiteral' || text?.type === 'NoSubstitutionTemplate';
    const isCall = open?.value === '(' && (after?.value === ')' || after?.value === ',');
    return isCall && isLiteral ? valueOf(text.value) : [];
  });
}

/** The engine knows all escapes. Empty: the token is no literal, because `js-tokens` has guessed wrong. */
function valueOf(literal: string): readonly string[] {
  try {
    return [runInThisContext(literal) as string];
  } catch {
    return [];
  }
}
