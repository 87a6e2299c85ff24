/** The answer to INFO, of servers and of Sentinels. */
import { Verbatim } from './reply.ts';

/** @param asked names of sections; none: all of them */
export function infoOf(
  sections: { readonly [name: string]: readonly string[] },
  asked: readonly string[],
): Verbatim {
  const names = asked.map((word) => word.toLowerCase());
  const isAll = names.length === 0 || names.some((word) => /^(all|default|everything)$/.test(word));
  const text = Object.entries(sections)
    .filter(([name]) => isAll || names.includes(name.toLowerCase()))
    .map(([name, lines]) => `# ${name}\r\n${lines.map((line) => `${line}\r\n`).join('')}`);
  return new Verbatim(text.join('\r\n'));
}
