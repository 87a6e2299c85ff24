/** Turns the marks of `style.ts` into the codes of terminals. */
import { styleText } from 'node:util';
import { logLines } from './visible-text.ts';
import { begin } from './style.ts';

const formats = {
  [begin.bad]: 'red',
  [begin.warn]: 'yellow',
  [begin.good]: 'green',
  [begin.faint]: 'dim',
  [begin.strong]: 'bold',
} as const;
const painted = /([\ufdd0-\ufdd4])([^\ufdd0-\ufddf]*)\ufddf/g;

/** Lines as a terminal shows them, in colour where they are painted; everything else in them is text. */
export function printed(lines: readonly string[]): string {
  return logLines(lines.join('\n')).replace(painted, (_, mark: keyof typeof formats, text: string) =>
    styleText(formats[mark], text, { validateStream: false }),
  );
}
