/**
 * Lets `import(…)` in CommonJS load the program's modules. Nothing else in such a file has to change, so it
 * needs no syntax tree: bundles have megabytes.
 */
import { Script } from 'node:vm';
import tokens from 'js-tokens';

const MENTION = /\bimport(?=\s*(?:\(|\/[*/]))/g;
/**
 * Takes as many steps as the call in a transformed module. It begins with a name, because a bracket would
 * continue a line without a semicolon.
 */
const IMPORT = 'Object((specifier) => new Promise((r) => r(`${specifier}`)).then((s) => jitiImport(s)))';

/** `Function` with plain texts as its parameters and its body, or `eval` with one text. */
const HIDDEN =
  /(?<![.\w$])(?:(?:new )?Function\(\s*((?:(?:'[\w$, ]*'|"[\w$, ]*"),\s*)*)|eval\(\s*(?=.import\())(['"`])((?:(?!\2)[^\\\n])*\bimport\((?:(?!\2)[^\\\n])*)\2,?\s*\)/g;

/**
 * Packages hide `import(…)` from compilers in `Function` or `eval`. There it would be the real one, which
 * cannot load a program's modules.
 */
export function withPlainImports(text: string): string {
  if (!text.includes('import(')) return text;
  return text.replace(HIDDEN, (call, parameters: string | undefined, quote: string, code: string) => {
    if (quote === '`' && code.includes('${')) return call;
    const lines = call.replace(/[^\n]/g, '');
    if (parameters === undefined) return `Object(${code.replace(/;\s*$/, '')}${lines})`;
    return `Object(function (${parameters.replace(/['"\n]/g, '')}) { ${code} }${lines})`;
  });
}

/** Lines keep their numbers. */
export function withOwnImports(text: string): string {
  if (!mayImport(text)) return text;
  const ends = [...placesOfImports(text), text.length];
  return ends.map((end, i) => text.slice(i === 0 ? 0 : ends[i - 1]! + 'import'.length, end)).join(IMPORT);
}

/**
 * Mostly the word is in a comment or a string. The engine finds that out fastest: it allows an escaped letter
 * everywhere but in a keyword.
 */
function mayImport(text: string): boolean {
  const escaped = text.replace(MENTION, '\\u0069mport');
  return escaped.length > text.length && !isScript(escaped);
}

/** Whether the engine takes it as the text of a CommonJS file. */
export function isScript(text: string): boolean {
  try {
    return new Script(`(function () {${text.replace(/^#!/, '//')}\n})`) instanceof Script;
  } catch {
    return false;
  }
}

/** Properties and methods may have that name, too. */
function placesOfImports(text: string): number[] {
  const places = new Set<number>();
  /** For each open bracket, the place of the word `import` before it. */
  const open: (number | null)[] = [];
  let [previous, word, closed]: [string, number | null, number | null] = ['', null, null];
  let end = 0;
  for (const { type, value } of tokens(text)) {
    end += value.length;
    if (/Comment$|^WhiteSpace|^LineTerminator/.test(type)) continue;
    if (value === '(') open.push(word);
    if (value === '(' && word !== null) places.add(word);
    if (value === '{' && closed !== null) places.delete(closed);
    closed = value === ')' ? (open.pop() ?? null) : null;
    word = value === 'import' && previous !== '.' && previous !== '?.' ? end - value.length : null;
    previous = value;
  }
  return [...places];
}
