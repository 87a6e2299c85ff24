import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';

const at = `exports.at = (line) => {
  console.log(line, Number(/main.ts:(\\d+)/.exec(new Error().stack)[1]));
  return () => {};
};
exports.applied = (line) => () => void exports.at(line);`;

const program = `import { applied, at } from './at.cjs';
at(LINE);
enum Kind {
  One = at(LINE).length,
}
class Base { constructor(_: unknown) {} }
@at(DECORATOR)
@applied(DECORATOR + 1)
export class Boats extends Base {
  static first = at(LINE);
  @at(DECORATOR)
  private early = at(LINE);
  #hidden = at(LINE);
  constructor(
    private a = 1,
    private b = 2,
    private c = 3,
  ) {
    super(at(LINE));
    at(LINE);
  }
  @at(DECORATOR, \`two
    lines\`)
  @applied(DECORATOR + 1)
  async add(
    kind: Kind,
  ) {
    return (
      at(LINE) as unknown
    );
  }
  @at(DECORATOR)
  empty?: string;
  late = () => {
    at(LINE);
  };
  @at(DECORATOR)
  last() {}
}
class Short {
  one() { at(LINE); }
  two = [at(LINE),
    at(LINE)];
}
export function run(boats = new Boats()) {
  boats.add(Kind.One);
  boats.late();
  new Short().one();
}
run();
export * from 'node:path';`;

test.each([
  { module: 'commonjs', target: 'es2021', experimentalDecorators: true, emitDecoratorMetadata: true },
  { module: 'nodenext', target: 'es2022', experimentalDecorators: true },
  { module: 'esnext', target: 'es2021', experimentalDecorators: true, emitDecoratorMetadata: true },
  { module: 'commonjs', target: 'es2022', experimentalDecorators: false },
])('stacks have the lines of the source with %j', async (compilerOptions) => {
  // The compiler puts standard decorators at the head of their class.
  const text = program.replaceAll('DECORATOR', compilerOptions.experimentalDecorators ? 'LINE' : 'NaN');
  const files = {
    'package.json': '{}',
    'tsconfig.json': JSON.stringify({ compilerOptions }),
    'at.cjs': at,
    'main.ts': text
      .split('\n')
      .map((line, i) => line.replace('LINE', String(i + 1)))
      .join('\n'),
  };
  const { lines } = await runProgram(files, { file: 'main.ts' });
  expect(lines).toHaveLength(19);
  expect(lines.filter((line) => !/^NaN|^(\d+) \1$/.test(line))).toEqual([]);
});
