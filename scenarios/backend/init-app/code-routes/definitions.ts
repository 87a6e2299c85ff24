/** Finds where the sources define a name. */
import { posix } from 'node:path';
import type { Sources } from '../sources.ts';
import { sections } from './brackets.ts';

export interface Code {
  readonly file: string;
  readonly text: string;
}

/** A statement that begins in the first column. Its group is the name that it defines. */
const statement =
  /^(?:(?:export |default |abstract |async ){0,3}(?:const |class |function |enum |(?:module\.)?exports\.)(\w+)|\w)/gm;

export class Definitions {
  readonly #sources: Sources;
  readonly #byName = new Map<string, Code[]>();

  constructor(sources: Sources) {
    this.#sources = sources;
    for (const [file, whole] of sources.texts)
      for (const {
        groups: [name],
        text,
      } of sections(whole, statement)) {
        if (name === undefined || /^const \w+ = require\(/.test(text)) continue;
        if (!this.#byName.has(name)) this.#byName.set(name, []);
        this.#byName.get(name)!.push({ file, text });
      }
  }

  /** @param reference `createUser` or `users.create`, as the file `from` writes it */
  of(reference: string, from: string): Code | undefined {
    if (!/^\w+(\.\w+)*$/.test(reference)) return undefined;
    const parts = reference.split('.');
    const all = this.#byName.get(parts.at(-1)!) ?? [];
    if (all.length === 0) return undefined;
    const importing = new RegExp(String.raw`\b${parts[0]}\b[\w\s,}]{0,999}(?:from |= require\()['"]([^'"]+)`);
    const path = importing.exec(this.#sources.texts.get(from) ?? '')?.[1];
    if (path === undefined) return all.find(({ file }) => file === from);
    if (all.length === 1) return all[0];
    const stem = (file: string): string => posix.basename(file).replace(/\.[cm]?[jt]s$/, '');
    const exact = posix.join(posix.dirname(from), posix.dirname(path));
    const named = all.filter(({ file }) => stem(file) === stem(path));
    return named.find(({ file }) => posix.dirname(file) === exact) ?? named[0];
  }
}
