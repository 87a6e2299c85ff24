/** A call of `discovered()` is a chain of HTTP requests, whose values are in the call as plain data. */

export interface Chain {
  readonly $chain: readonly { readonly op: { readonly body?: unknown } }[];
  /** The values for `{ $fresh: 0 }` and so on. */
  readonly fresh: readonly unknown[];
}

export function isChain(op: object): op is Chain {
  return '$chain' in op;
}

/**
 * @returns whether a body has this value in a field of this name. An id from a response counts as any value
 */
export function sentBy({ $chain, fresh }: Chain): (field: string, value: string) => boolean {
  const plain = (name: string): string => name.replaceAll('_', '').toLowerCase();
  const has = (holder: unknown, field: string, value: string): boolean =>
    typeof holder === 'object' &&
    holder !== null &&
    Object.entries(holder).some(([name, own]: [string, unknown]) => {
      if (plain(name) !== plain(field)) return has(own, field, value);
      const blank = Object(own) as { readonly $fresh?: number };
      const sent = blank.$fresh === undefined ? own : fresh[blank.$fresh];
      return '$from' in blank || String(sent) === value || JSON.stringify(sent) === value;
    });
  return (field, value) => $chain.some(({ op }) => has(op.body, field, value));
}
