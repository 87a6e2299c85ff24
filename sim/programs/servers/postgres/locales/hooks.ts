/**
 * The C library of PGlite accepts any locale, and sorts all of them by code points. Its ICU silently falls
 * back to the root collation. These hooks sort rightly where they can, and raise an error where they cannot.
 */
import { LIBC_LOCALE } from '../pglite/functions.ts';
import type { Module } from '../processes/process.ts';
import { GO_ON } from '../wasm/hooks.ts';
import { AS_GLIBC, canFormat, canSort, forIcu } from './names.ts';

/** The categories of musl's locale.h. */
const Category = { characters: 0, numbers: 1, time: 2, order: 3, money: 4 } as const;
/** The offset of the name in musl's `__locale_map`. */
const LOCALE_NAME = 8;
/** The first letter of `C.utf8`, which sorts by code points. */
const C_UTF8 = 0x43;
/** More than the words of a `pg_locale_struct`. */
const LOCALE_WORDS = 16;
/** The level `ERROR` of elog.h, and the code `0A000`. */
const [ERROR, FEATURE_NOT_SUPPORTED] = [21, 1088];

/** Call it before PostgreSQL starts. */
export function hookLocales(module: Module): void {
  module.hook('setlocale', (category, name) => {
    if (name === 0) return GO_ON;
    const locale = module.textAt(name);
    const sorts = category === Category.characters || category === Category.order;
    const formats =
      category === Category.numbers || category === Category.time || category === Category.money;
    return (sorts && !canSort(locale)) || (formats && !canFormat(locale)) ? refuse(module, locale) : GO_ON;
  });
  module.hook('newlocale', (_categories, name) =>
    canSort(module.textAt(name)) ? GO_ON : refuse(module, module.textAt(name)),
  );
  module.hook('pg_ucol_open', (name) => {
    const locale = module.textAt(name);
    return openCollator(module, forIcu(locale) ?? refuse(module, locale));
  });
  hookComparisons(module);
}

function hookComparisons(module: Module): void {
  // Each process inherits a copy, and opens its collator when it first needs one.
  const icuLocale = module.exports['calloc']!(LOCALE_WORDS, 4);
  const compare = module.original('strncoll_icu_utf8');
  const hook = (
    left: number,
    leftBytes: number,
    right: number,
    rightBytes: number,
    locale: number,
  ): number => {
    const map = module.word(module.word(locale + LIBC_LOCALE) + 4 * Category.order);
    if (map === 0 || module.memory[map + LOCALE_NAME] === C_UTF8) return GO_ON;
    if (module.word(icuLocale) === 0) {
      // The function reads only the collator, so its place among the fields does not matter.
      const collator = openCollator(module, AS_GLIBC);
      for (let i = 0; i < LOCALE_WORDS; i += 1) module.setWord(icuLocale + 4 * i, collator);
    }
    return compare(left, leftBytes, right, rightBytes, icuLocale);
  };
  module.hook('strncoll_libc', hook);
  module.hook('strcoll_libc', (left, right, locale) => hook(left, -1, right, -1, locale));
}

function openCollator(module: Module, locale: string): number {
  const name = module.newText(locale);
  const collator = module.original('pg_ucol_open')(name);
  module.exports['free']!(name);
  return collator;
}

/** As `ereport(ERROR, …)`, which ends with a `longjmp`. `limits.ts` knows the message. */
function refuse(module: Module, locale: string): never {
  const { exports } = module;
  exports['errstart']!(ERROR, 0);
  exports['errcode']!(FEATURE_NOT_SUPPORTED);
  exports['errmsg']!(module.newText(`locale "${locale.replaceAll('%', '%%')}" cannot be simulated`), 0);
  exports['errfinish']!(0, 0, 0);
  throw new Error('PostgreSQL has gone on after an error.');
}
