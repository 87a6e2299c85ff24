/** Draws a text that fits the `pattern` of a schema, and its limits of length. */
import RandExp from 'randexp';
import type { Words } from '../../../../sim/random/distributions.ts';

export interface Lengths {
  readonly minLength: number;
  readonly maxLength: number;
}

/** The generator ignores lookaheads and lengths, so a text may need several tries. */
const TRIES_MAX = 50;
/** For all tries together. Nested repetitions can ask for a billion characters. */
const STEPS_MAX = 100_000;
/** Latin, Greek and Cyrillic stand in for a class such as `\p{L}`. */
const LAST_CODE = 0x4ff;
const unicodeClass = /\\[pP]\{[\w=]+\}/g;

class BoundedGenerator extends RandExp {
  #steps = 0;

  override _gen(...args: Parameters<RandExp['_gen']>): string {
    this.#steps += 1;
    if (this.#steps > STEPS_MAX) throw new RangeError('The pattern asks for too long a text.');
    return super._gen(...args);
  }
}

/** @param text is returned if it fits, or if no fitting text is found */
export function matching(text: string, pattern: string, lengths: Lengths, random: Words): string {
  try {
    // Generators print a regular expression of JavaScript with its slashes.
    const source = /^\/(.*)\/\w*$/.exec(pattern)?.[1] ?? pattern;
    const expression = new RegExp(withPlainClasses(source));
    const fits = (one: string): boolean =>
      one.length >= lengths.minLength && one.length <= lengths.maxLength && expression.test(one);
    if (expression.test(text)) return text;
    const generator = new BoundedGenerator(expression);
    generator.max = 8;
    generator.randInt = (least, most) => random.between(least, most);
    for (let i = 0; i < TRIES_MAX; i += 1) {
      const found = resized(generator.gen(), lengths).find(fits);
      if (found !== undefined) return found;
      // The generator draws only ASCII by default, and the pattern may name other letters.
      if (i === 0 && /[^ -~]|\\u(?!00[0-7])/.test(expression.source))
        generator.defaultRange.add(0xa0, LAST_CODE);
    }
    return text;
  } catch {
    // The pattern is of another language, or its text is too long.
    return text;
  }
}

/** The text, and the same with either end cut or repeated. */
function resized(text: string, { minLength, maxLength }: Lengths): readonly string[] {
  if (text.length > maxLength) return [text.slice(0, maxLength), text.slice(text.length - maxLength)];
  return [text.padEnd(minLength, text.at(-1)), text.padStart(minLength, text[0])];
}

/** The generator knows no `\p{…}`. Such a class becomes a list of its characters, in ASCII if it has some. */
function withPlainClasses(source: string): string {
  const listed = (written: string): string => {
    const one = new RegExp(written, 'u');
    const codes = Array.from({ length: LAST_CODE }, (_, code) => code).filter(
      (code) => code >= 0x20 && one.test(String.fromCharCode(code)),
    );
    const ascii = codes.filter((code) => code < 0x7f);
    return (ascii.length > 0 ? ascii : codes)
      .map((code) => `\\u${code.toString(16).padStart(4, '0')}`)
      .join('');
  };
  return source.replace(/\\[pP]\{[\w=]+\}|\\.|\[(?:\\.|[^\\\]])*\]/g, (part) => {
    const plain = part.replace(unicodeClass, listed);
    return plain === part || part.startsWith('[') ? plain : `[${plain}]`;
  });
}
