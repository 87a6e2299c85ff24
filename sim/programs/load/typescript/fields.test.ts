/**
 * Classes of TypeScript do what they do when its own compiler has translated them, with the settings of the
 * project.
 */
import typescript from 'typescript';
import { expect, test } from 'vitest';
import { folderWith, runHosts } from '../../harness.test-support.ts';
import { linesOnNode } from '../../same-as-node.test-support.ts';

const program = `
  const seen: unknown[] = [];
  const Log = () => (...given: any[]): void => { seen.push([given.length, typeof given[2], given[1]].join()); };
  const Watched = () => (prototype: object, key: string) => {
    Object.defineProperty(prototype, key, { set: (value) => console.log('set', key, value), get: () => 'got', configurable: true });
  };
  class Base { plain = 1; inherited = 6; }
  class Account extends Base {
    @Log() static kind = 'account';
    @Log() name!: string;
    @Log() age = 3;
    empty?: number;
    other = 4;
    @Watched() watched = 5;
    declare plain: number;
    @Log() declare inherited: number;
    @Log() declare absent: number;
    constructor(@Log() readonly first: number, private second = 2) { super(); this.other += this.second; }
    @Log() method(@Log() text: string) { return text; }
    @Log() get getter() { return 1; }
  }
  const account = new Account(1);
  console.log(Object.keys(account), 'name' in account, account.watched, account.age, account.plain, account.inherited, account.other);
  console.log(Account.kind, account.method('text'), seen.sort());
  class Rows {
    constructor(private readonly db: { rows: number[] } | undefined) {}
    rows = this.db?.rows ?? 'not there yet';
    count = () => this.rows.length;
  }
  class More extends Rows { more = this.count() + 1; }
  console.log(new Rows({ rows: [1] }).rows, new More({ rows: [1, 2] }).more, Object.keys(new More(undefined)));`;

/** `reflect-metadata` would note these types. */
const types = `
  const noted: unknown[] = [];
  (Reflect as any).metadata = (key: string, value: any) => () => key !== 'design:returntype' && void noted.push([key, [value].flat().map((one) => one?.name)].join());
  const Field = () => (..._given: any[]): void => undefined;
  enum Role { Guest = 'guest', Admin = 'admin' }
  enum Level { Low, High = 5 }
  enum Mixed { One = 1, Two = 'two' }
  interface Shape { a: number }
  type Id = string | null;
  class Owner {}
  declare namespace Upload.Kinds { interface File { size: number } }
  class User {
    @Field() file!: Upload.Kinds.File;
    @Field() role!: Role;
    @Field() level?: Level;
    @Field() mixed!: Mixed;
    @Field() shape!: Shape;
    @Field() owner!: Owner;
    @Field() tags!: string[];
    @Field() born!: Date;
    @Field() any!: any;
    constructor(@Field() _owner: Owner, @Field() _role: Role) {}
    @Field() find(_level: Level, _shape: Shape) {}
  }
  console.log([...new Set(noted)].sort().join('\\n'), typeof User);`;

/** @returns the lines that both print */
async function expectSameAsCompiled(text: string, settings: object): Promise<readonly string[]> {
  const options = { ...settings, module: 'commonjs', experimentalDecorators: true };
  const { options: compilerOptions } = typescript.convertCompilerOptionsFromJson(options, '.');
  const folder = folderWith({
    'program.ts': text,
    'tsconfig.json': JSON.stringify({ compilerOptions: options }),
    'compiled.cjs': typescript.transpileModule(text, { compilerOptions }).outputText,
  });
  const { lines } = await runHosts(folder, { program: 'program.ts' });
  expect(lines).toEqual(linesOnNode(folder, 'compiled.cjs'));
  return lines;
}

test('the types that frameworks read at run time', () =>
  expectSameAsCompiled(types, { target: 'es2022', emitDecoratorMetadata: true }));

test.each([{ target: 'es2021' }, { target: 'es2022' }, { target: 'es2022', useDefineForClassFields: false }])(
  'fields and decorators with %o',
  async (settings) => {
    expect((await expectSameAsCompiled(program, settings)).length).toBeGreaterThan(3);
  },
);
