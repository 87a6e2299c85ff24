import { expect, test } from 'vitest';
import { realBugs } from './list.ts';
import { optionsOf } from './options.ts';
import { productionBugs } from './unaided/list.ts';

test('without arguments, all bugs run with a hundred seeds', () => {
  expect(optionsOf([])).toEqual({
    bugs: realBugs,
    unaided: productionBugs,
    seeds: 100,
    isOnlyBad: false,
    wantsHelp: false,
  });
});

test('names choose bugs, each once, and --seeds sets the seeds', () => {
  const { bugs, seeds } = optionsOf(['pg', '--seeds', '7', 'mqtt', 'pg']);
  expect([bugs.map(({ name }) => name), seeds]).toEqual([['pg', 'mqtt'], 7]);
});

test('--production takes away the own faults and checks', () => {
  const namesIn = (args: string[]): string[][] => {
    const { bugs, unaided } = optionsOf(args);
    return [bugs, unaided].map((some) => some.map(({ name }) => name));
  };
  expect(namesIn(['pg', 'nedb'])).toEqual([['pg'], ['nedb']]);
  expect(namesIn(['pg', 'nedb', '--production'])).toEqual([[], ['pg', 'nedb']]);
});

test.each(['--help', '-h'])('%s asks for help', (option) => {
  expect(optionsOf([option]).wantsHelp).toBe(true);
});

test.each([
  [['undicy'], 'there is no real bug "undicy".', 'nearest: undici'],
  [['--seed', '3'], 'there is no option --seed.', '--help'],
  [['--seeds', '0'], 'got "0"', '--seeds 10'],
  [['--seeds=many'], 'got "many"', '--seeds 10'],
  [['--seeds'], 'got ""', '--seeds 10'],
])('%j is refused, with the next step', (args, message, next) => {
  const problem = {
    message: expect.stringContaining(message),
    next: expect.arrayContaining([expect.stringContaining(next)]),
  };
  expect(() => optionsOf(args)).toThrow(
    expect.objectContaining({ problem: expect.objectContaining(problem) }),
  );
});
