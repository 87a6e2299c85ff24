/** Parses the argument of `replay --print`: `wallet.ts:12 balance`. */
import { readSyntax } from '../../../sim/programs/index.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { PrintPoint } from '../../engine/replay/trace-lines.ts';

/** @throws InputError BAD_PRINT */
export function printPointOf(text: string): PrintPoint {
  const [, file = '', line = '', expression = ''] = /^\s*(.+?):(\d{1,7})\s+(\S.*?)\s*$/s.exec(text) ?? [];
  if (expression === '' || line === '0') {
    throw new InputError('BAD_PRINT', `--print takes a file, a line and an expression; got "${text}".`, [
      "try: … --print 'wallet.ts:12 balance'",
    ]);
  }
  try {
    // A function, because a debugger cannot wait for a promise.
    readSyntax('print.ts', `() => ${withoutPrivate(listOf(expression))}`, true, () => {});
  } catch (error) {
    const why = (error as Error).message.replace(/\s*\(\d+:\d+\)$|\.$/, '');
    throw new InputError('BAD_PRINT', `--print: "${expression}" is not an expression: ${why}.`, [
      `try: … --print '${file}:${line} ${/^[A-Za-z_$][\w$]*/.exec(expression)?.[0] ?? 'balance'}'`,
    ]);
  }
  return { file: slashed(file).replace(/^\.\//, ''), line: Number(line), expression };
}

/**
 * One expression, or several with commas between them, as a list. A bracket too many cannot close it
 * unnoticed.
 */
export function listOf(expression: string): string {
  return `[${expression}\n]`;
}

const privateName = 'stormglassPrivate_';

/** `this.#sum` may stand only in a class, so a compiler gets another name for it. */
export function withoutPrivate(expression: string): string {
  return expression.replaceAll(/\.#(?=[A-Za-z_$])/g, `.${privateName}`);
}

export function withPrivate(compiled: string): string {
  return compiled.replaceAll(`.${privateName}`, '.#');
}
