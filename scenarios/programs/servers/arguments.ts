/** Turns the options of a server into its command line. */

/** Without the options that are undefined. */
export function given(options: object): { readonly [name: string]: unknown } {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
}

/** Options as words of a command line: `appendonly: true` becomes `--appendonly yes`. */
export function commandLineWords(options: object): readonly string[] {
  return Object.entries(given(options)).flatMap(([name, value]) => [
    `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`,
    typeof value === 'boolean' ? (value ? 'yes' : 'no') : String(value),
  ]);
}
