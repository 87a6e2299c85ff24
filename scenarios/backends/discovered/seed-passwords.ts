/** Collects the string literals in a project's set-up scripts that may be passwords of seeded accounts. */
import { firstOfEach } from '../../../properties/map-entries.ts';
import { literalAt, noteEnvFile } from '../../../sim/platform/env-files.ts';
import { readSourceText } from '../../../sim/platform/source-map.ts';
import type { Book } from './play/recipe.ts';
import type { System } from '../../programs/types.ts';

interface Literal {
  readonly text: string;
  /** As `noteEnvFile` takes it. */
  readonly place: string;
  readonly rank: number;
}

const CANDIDATES_MAX = 40;
const CODE = /\.([cm]?[jt]s|json|sql)$/;
const TEXT = /(['"`])([^\s'"`\\]{4,64})\1/g;
/** A path, an address, a hash, or a part of a template. */
const OTHER_THING = /^[.@/]|\$\{|^\$\w+\$|@\w+\.\w|:\/\//;

export class SeedPasswords {
  readonly #system: System;
  #literals: readonly Literal[] = [];

  constructor(system: System) {
    this.#system = system;
  }

  /** The likeliest first. */
  candidates(): readonly string[] {
    const files = (this.#system.filesOfSetUp?.() ?? []).filter(
      (file) => CODE.test(file) && !/(package|tsconfig)[^/]*\.json$/.test(file),
    );
    const all = files
      .toSorted()
      .flatMap(literalsIn)
      .sort((a, b) => a.rank - b.rank);
    this.#literals = firstOfEach(all, ({ text }) => text).slice(0, CANDIDATES_MAX);
    return this.#literals.map(({ text }) => text);
  }

  /** From now on, reports and repros mask the passwords that these logins use. */
  maskThoseOf({ logins }: Book): void {
    // The first field names the account.
    const used = logins
      .flatMap(({ fields }) => fields.slice(1))
      .map(({ source }) => source.type === 'fixed' && source.value);
    for (const { text, place } of this.#literals) if (used.includes(text)) noteEnvFile(place);
  }
}

function literalsIn(file: string): readonly Literal[] {
  const source = readSourceText(file) ?? '';
  return [...source.matchAll(TEXT)].flatMap(({ 2: text = '', index }) => {
    if (
      OTHER_THING.test(text) ||
      /^\s*:/.test(source.slice(index + text.length + 2, index + text.length + 4))
    )
      return [];
    const before = source.slice(Math.max(0, index - 60), index).replace(/^.*[\n,;]/s, '');
    const rank =
      2 * Number(!/pass|hash|crypt|pbkdf/i.test(before)) + Number(!/\d/.test(text) || !/[a-z]/i.test(text));
    return [{ text, place: literalAt(file, index), rank }];
  });
}
