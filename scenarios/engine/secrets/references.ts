/** Code that we write, such as a test or a scenario, gets each secret from `secretValue()` when it runs. */
import { relative } from 'node:path';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { ENVIRONMENT } from './environment.ts';
import { isWhole, lengthOf, type SecretMatch } from './finder.ts';
import { PLAIN_VALUE } from './forms.ts';

type Quote = (text: string) => string;

/**
 * The text as an expression: `'Bearer ' + secretValue('TOKEN')`.
 * @param folder that of the file which gets the expression
 */
export function expressionOf(
  text: string,
  found: readonly SecretMatch[],
  folder: string,
  quote: Quote,
): string {
  const terms: string[] = [];
  let end = 0;
  for (const one of found) {
    if (one.at > end) terms.push(quote(text.slice(end, one.at)));
    terms.push(callOf(one, folder, quote));
    end = one.at + lengthOf(one);
  }
  if (end < text.length || terms.length === 0) terms.push(quote(text.slice(end)));
  return terms.join(' + ');
}

function callOf(found: SecretMatch, folder: string, quote: Quote): string {
  const { file, name, form } = found.secret;
  const options = [
    ...(file === ENVIRONMENT ? [] : [`file: ${quote(slashed(relative(folder, file)))}`]),
    ...(form === PLAIN_VALUE ? [] : [`form: ${quote(form)}`]),
  ];
  const call = `secretValue(${quote(name)}${options.length === 0 ? '' : `, { ${options.join(', ')} }`})`;
  return isWhole(found) ? call : `${call}.slice(${found.from}, ${found.to})`;
}
