/**
 * In recorded runs, the program's own files report the errors that they throw and catch, the requests that
 * they handle, and where asynchronous functions return. No hook of V8 sees that, so calls are added to the
 * text. Lines keep their numbers.
 */
import tokens from 'js-tokens';

/** The name under which a file gets `caught` of `trace/errors.ts`. */
export const CAUGHT = '$stormglassCaught';
const ERROR = '$stormglassError';

const name = String.raw`[\w$]+`;
const listens = String.raw`\.(?:on|once|addListener|addEventListener)\(\s*['"]error['"]\s*,\s*(?:async\b\s*)?`;
const exchange = String.raw`(?:_?req(?:uest)?|_)\s*,\s*_?(?:res|response|reply)`;
/** `'use strict'` counts only as the first statement. */
const directive = String.raw`(?:\s|//.*\n|/\*(?:[^*]|\*(?!/))*\*/)*['"]`;
const places = new RegExp(
  [
    String.raw`(?<clause>\}\s*catch)(?<gap>\s*)(?:\(\s*(?<caught>${name})\s*\))?(?<open>\s*\{)`,
    String.raw`(?<![\w$.#])(?<throws>throw +)(?=[\w$])`,
    String.raw`(?<![\w$.#])(?<returns>return +)(?!(?:await|new|null|true|false|undefined)\b)(?=[A-Za-z_{$]|\((?![^()]*\)\s*\{))`,
    String.raw`(?<handler>\(\s*(?:(?<failed>_?e(?:rr|rror)?)\s*,\s*)?${exchange}\s*(?:,\s*${name}\s*)?\)\s*(?:=>\s*)?\{)(?!${directive})`,
    String.raw`(?<on>${listens}(?:function\b\s*(?:${name})?\s*)?)` +
      String.raw`(?:\((?<list>[\w$,\s]*)\)(?=\s*(?:=>|\{))|(?<only>${name})(?=\s*=>))`,
  ].join('|'),
  'g',
);

type Groups = { readonly [group: string]: string | undefined };

export function withReportedCatches(text: string): string {
  const code = onlyCode(text);
  const isAsync = asyncBodiesIn(code);
  return text.replace(places, (whole: string, ...rest: unknown[]) => {
    const at = rest.at(-3) as number;
    if (!code.startsWith(whole.slice(0, 2), at)) return whole;
    const { returns, throws, clause, gap, caught, open, handler, failed, on, list, only } = rest.at(
      -1,
    ) as Groups;
    if (returns !== undefined) {
      const by = code[at + returns.length] === '{' ? 'literal' : 'return';
      return isAsync[at] === 1 ? `${returns}${report('null', by)}, ` : whole;
    }
    // An assignment needs no bracket after the expression.
    if (throws !== undefined) return `${throws}(typeof ${CAUGHT} === 'function' ? ${CAUGHT} : {}).thrown = `;
    if (caught !== undefined) return `${whole}${report(caught, 'catch')};`;
    if (clause !== undefined) return `${clause}${gap}(${ERROR})${open}${report(ERROR, 'catch')};`;
    if (handler !== undefined)
      return `${whole}${failed === undefined ? report('null', 'handler') : report(failed, 'catch')};`;
    if (on === undefined) return whole;
    // A computed key in a rest parameter runs before any kind of body.
    const given = (list ?? only)!.replace(/,(\s*)$/, '$1');
    const parameters = given.trim() === '' ? `${given}${ERROR}` : given;
    return `${on}(${parameters}, ...{[${report(parameters.split(',')[0]!.trim(), 'listener')}]: ${ERROR}s})`;
  });
}

/** Has a 1 for each character in such a body. Only there can `return` hide the caller of a lazy query. */
function asyncBodiesIn(code: string): Uint8Array {
  const closing = new Map<number, number>();
  const open: number[] = [];
  for (const { 0: bracket, index } of code.matchAll(/[(){}]/g)) {
    if ('({'.includes(bracket)) open.push(index);
    else closing.set(open.pop() ?? -1, index);
  }
  const marks = new Uint8Array(code.length);
  for (const { 0: head, index } of code.matchAll(/\basync\b[\s\w$#*]*(?=\(|=>)/g)) {
    const after = (closing.get(index + head.length) ?? index + head.length - 1) + 1;
    const from = after + (/^\s*(=>\s*)?/.exec(code.slice(after, after + 200))?.[0].length ?? 0);
    if (code[from] === '{') marks.fill(1, from, closing.get(from) ?? from);
  }
  return marks;
}

/** The same text with blanks in place of comments, strings, templates and regular expressions. */
function onlyCode(text: string): string {
  const isText = /Comment|String|Template|RegularExpression/;
  return Array.from(tokens(text), ({ type, value }) =>
    isText.test(type) ? ' '.repeat(value.length) : value,
  ).join('');
}

/** A program may send the text of a function to a thread, where the name is unknown. */
function report(error: string, by: string): string {
  return `typeof ${CAUGHT} === 'function' && ${CAUGHT}(${error}, '${by}')`;
}
