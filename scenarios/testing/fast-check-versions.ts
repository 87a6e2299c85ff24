/**
 * Bridges the differences between fast-check 4 and 5. Version 5 has no `stream`, no `check` and no default
 * export.
 */
import * as fc from 'fast-check';

const onlyIn4 = fc as {
  stream?(values: object): unknown;
  check?(property: object, trial: object): Checked;
};

export type Shrinks<T> = ReturnType<fc.Arbitrary<T>['shrink']>;

/** Version 4 needs a stream of its own. Version 5 uses the methods of generators. */
export function asShrinks<T>(values: Generator<fc.Value<T>>): Shrinks<T> {
  return (onlyIn4.stream?.(values) ?? values) as Shrinks<T>;
}

interface Checked {
  readonly failed: boolean;
  readonly errorInstance: unknown;
}

/** Runs a synchronous property, and returns its outcome without a promise. */
export function checkNow(
  property: object,
  trial: { readonly seed: number; readonly numRuns: number },
): Checked {
  const law = property as fc.Property<unknown>;
  if (onlyIn4.check !== undefined) return onlyIn4.check(law, trial);
  // `assert` returns a promise, but it has ended by then unless a plugin waits. So this one is the only
  // plugin.
  let checked: Checked | undefined;
  const plugins = [() => ({ onAllRunsComplete: (details: Checked) => void (checked = details) })];
  const parameters = { ...trial, plugins, noDefaultPlugins: true, noGlobalPlugins: true };
  void fc.assert(law, parameters);
  if (checked !== undefined) return checked;
  throw new Error(`fast-check ${fc.__version} did not run a property at once. Use fast-check 4 or 5.0.`);
}

/**
 * Generates a value at once, from our own random numbers. `fc.sample` of version 5 returns a promise.
 * @param bias one in so many choices is small or near a bound
 */
export function generate<T>(arbitrary: fc.Arbitrary<T>, next: () => number, bias: number): T {
  // Early releases of version 4 call `unsafeNext`.
  const generator = { next, unsafeNext: next, clone: (): unknown => generator };
  const random = new fc.Random(generator as unknown as ConstructorParameters<typeof fc.Random>[0]);
  return arbitrary.generate(random, bias).value;
}
