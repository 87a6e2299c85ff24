/**
 * Recognizes an object of another copy of this package, which `instanceof` does not. The command line may
 * make the world for a scenario that imports another installation.
 */
export const BRAND: unique symbol = Symbol.for('stormglass.brand');

export function hasBrand(value: unknown, name: string): boolean {
  return (value as { readonly [BRAND]?: string } | null | undefined)?.[BRAND] === name;
}
