export const areas: { readonly [area: string]: readonly string[] };
export function areasOf(file: string): string[];
export function testFiles(): string[];
export function filtersFor(word: string, files: readonly string[]): string[];
