/** The quotes of Compose and of Dockerfiles. The results are texts for `interpolate`, where `$$` is a `$`. */

export function literally(text: string): string {
  return text.replaceAll('$', '$$$$');
}

const assignment =
  /^[ \t]*(?:export[ \t]+)?([\w.-]+)[ \t]*[=:](?:[ \t]*"((?:\\[^]|[^"\\])*)"|[ \t]*'((?:\\[^]|[^'\\])*)'|(.*))/gm;
const escapes: { readonly [letter: string]: string } = {
  n: '\n',
  r: '\r',
  t: '\t',
  $: '$$',
  '"': '"',
  '\\': '\\',
};

/** The values of an `env_file`. Unlike with dotenv, only a `#` after a space begins a comment. */
export function composeValues(text: string, isRaw: boolean): ReadonlyMap<string, string> {
  if (isRaw)
    return new Map(
      [...text.matchAll(/^([\w.-]+)=(.*)/gm)].map(([, name, value]) => [name!, literally(value!)]),
    );
  const values = [...text.matchAll(assignment)].map(([, name, double, single, bare]) => {
    const value =
      double?.replace(/\\([^])/g, (whole, letter: string) => escapes[letter] ?? whole) ??
      (single === undefined
        ? bare!.trim().split(' #')[0]!.trimEnd()
        : literally(single.replaceAll("\\'", "'")));
    return [name!, value] as const;
  });
  return new Map(values);
}

/** A value of `ENV` or `ARG`. As in a shell, quotes may begin anywhere. */
export function dockerfileValue(written: string): string {
  const parts = /\\([^])|'([^']*)'|"((?:\\[^]|[^"\\])*)"/g;
  return written.replace(parts, (_, escaped?: string, single?: string, double?: string) =>
    double === undefined
      ? literally(escaped ?? single!)
      : double.replace(/\\(["$\\])/g, (_, letter: string) => literally(letter)),
  );
}
