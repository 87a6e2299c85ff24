/** `node:inspector`. No debugger listens to a program. Frameworks ask for it when they print their banner. */
export function makeInspector(): object {
  return { url: () => undefined, close: () => undefined };
}
