/** Thrown by `process.exit`, so that nothing after it runs. Programs should not see it. */
export class Exit extends Error {}

/**
 * A program's `catch` and `finally` blocks, and its promises, go on after its end. Call this before they
 * could act on other programs.
 */
export function stopIfEnded({ hasEnded }: { readonly hasEnded: boolean }): void {
  if (hasEnded) throw new Exit('the program has ended');
}
