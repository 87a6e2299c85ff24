import { Linter } from 'eslint';
import { expect, test } from 'vitest';
// @ts-expect-error -- the linter's files have no types
import { noKind } from './no-kind.mjs';

const config: Linter.Config = {
  plugins: { own: { rules: { kind: noKind } } },
  rules: { 'own/kind': 'error' },
};

test.each([
  ['if (runsPrograms(system)) skip();', 1],
  ['if (about.ofPrograms) skip();', 1],
  ['if (isOwnProtocol(system)) skip();', 1],
  ["if (about.traits?.name === 'programs') skip();", 1],
  ['if (kindOf(run.system) !== other) skip();', 1],
  ['if (scenario.system.kind === other) skip();', 1],
  ['if (traitsOf(system).showsStates) skip();', 0],
  ["if (observation.kind === 'threw') skip();", 0],
])('%s', (code, problems) => {
  expect(new Linter().verify(code, config)).toHaveLength(problems);
});
