/** The exceptions that users give to checks. */
import { escapeRegExp } from '../../core/text/plain-text.ts';

/** `*` stands for any text. */
export function patternOf(text: string): RegExp {
  const parts = text.split('*').map(escapeRegExp);
  return new RegExp(`^${parts.join('.*')}$`, 's');
}
