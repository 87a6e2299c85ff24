/** Decides which locales PGlite can have. It has only ICU's root collation, and no rules of languages. */

/** CLDR gives these languages no rules of their own for sorting, except in two variants. */
const ROOT_ORDER = /^(?!fr.CA|en.*POSIX)(und|root|en|de|fr|ga|id|it|lb|ms|nl|pt|sw|xh|zu|)([-_.@]|$)/i;
const PLAIN = /^(|POSIX|C|C\.(UTF|utf)-?8)$/;
/** The locale of the official image. */
export const DEFAULT_LOCALE = 'en_US.utf8';

/** Sorts as glibc's `en_US` does: spaces, punctuation and symbols only break ties. */
export const AS_GLIBC = 'root@colAlternate=shifted;kv=symbol';

/** ICU needs a table to read the keys of BCP 47, and PGlite lacks it. Its older keywords work without. */
const keywords: { readonly [key: string]: string } = {
  ka: 'colAlternate',
  kb: 'colBackwards',
  kc: 'colCaseLevel',
  kf: 'colCaseFirst',
  kk: 'colNormalization',
  kn: 'colNumeric',
  kr: 'colReorder',
  ks: 'colStrength',
  kv: 'kv',
  co: 'collation',
};
const values: { readonly [value: string]: string } = {
  '': 'yes',
  true: 'yes',
  false: 'no',
  noignore: 'non-ignorable',
  level1: 'primary',
  level2: 'secondary',
  level3: 'tertiary',
  level4: 'quaternary',
  identic: 'identical',
};

export function canSort(locale: string): boolean {
  return PLAIN.test(locale) || ROOT_ORDER.test(locale);
}

/** Whether it writes dates, numbers and money as PGlite does. */
export function canFormat(locale: string): boolean {
  return PLAIN.test(locale) || /^en_US(\.utf-?8)?$/i.test(locale);
}

/** @returns a name that PGlite's ICU understands; null: it cannot sort so */
export function forIcu(locale: string): string | null {
  if (!ROOT_ORDER.test(locale)) return null;
  const [, language = locale, extension = ''] = /^([^@]*?)-u(-.*)$/i.exec(locale) ?? [];
  const settings = [...extension.toLowerCase().matchAll(/-(\w\w)((?:-\w{3,})*)(?=-|$)/g)]
    .filter(([, key]) => key! in keywords)
    .map(([, key, value]) => `${keywords[key!]}=${values[value!.slice(1)] ?? value!.slice(1)}`);
  const name = settings.length === 0 ? language : `${language}@${settings.join(';')}`;
  return /collation=(?!standard)/i.test(name) ? null : name;
}
