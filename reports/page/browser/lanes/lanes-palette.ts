/**
 * The colours and fonts of the page for what is drawn on a canvas: read from the custom properties of the
 * root, anew whenever the scheme changes.
 */

/**
 * Terms are cool, fencing tokens are warm, and only violations are red. `termOn` is text on a term's fill.
 */
const single = [
  ...(['bg', 'sunk', 'line', 'line2', 'ink', 'ink2', 'ink3'] as const),
  ...(['violation', 'violationGround', 'violationEdge', 'onViolation'] as const),
  ...(['opFill', 'opEdge', 'opText', 'termOn'] as const),
];
/** One in three terms, and one in three grants of a lock, has the same. */
const ofTerms = ['fill', 'tint', 'text'] as const;
const ofTokens = ['fill', 'tint', 'edge', 'text', 'on'] as const;

type Colours<Name extends string> = { readonly [N in Name]: string };

export interface Palette extends Colours<(typeof single)[number]> {
  readonly terms: readonly Colours<(typeof ofTerms)[number]>[];
  readonly tokens: readonly Colours<(typeof ofTokens)[number]>[];
  readonly sans: string;
  readonly mono: string;
}

export function readPalette(): Palette {
  const style = getComputedStyle(document.documentElement);
  const read = (name: string): string => style.getPropertyValue(`--${name}`).trim();
  /** `violationGround` is the property `--violation-ground`. */
  const colours = <Name extends string>(names: readonly Name[], prefix = ''): Colours<Name> =>
    Object.fromEntries(
      names.map((name) => [name, read(prefix + name.replace(/[A-Z]/, (one) => `-${one.toLowerCase()}`))]),
    ) as Colours<Name>;
  return {
    ...colours(single),
    terms: [0, 1, 2].map((n) => colours(ofTerms, `term${n}-`)),
    tokens: [0, 1, 2].map((n) => colours(ofTokens, `token${n}-`)),
    sans: read('sans') || 'Inter, system-ui, sans-serif',
    mono: read('mono') || '"JetBrains Mono", ui-monospace, monospace',
  };
}
