/** Classes of TypeScript do what they do when its own compiler has translated them, with the settings of the project. */
import typescript from 'typescript';
import { expect, test } from 'vitest';
import { outputsOf } from '../../../scenarios/services/same-as-node.test-support.ts';

const program = `
  const seen: unknown[] = [];
  const Log = () => (...given: any[]): void => { seen.push([given.length, typeof given[2], given[1]].join()); };
  const Watched = () => (prototype: object, key: string) => {
    Object.defineProperty(prototype, key, { set: (value) => console.log('set', key, value), get: () => 'got', configurable: true });
  };
  class Base { plain = 1; }
  class Account extends Base {
    @Log() static kind = 'account';
    @Log() name!: string;
    @Log() age = 3;
    empty?: number;
    other = 4;
    @Watched() watched = 5;
    declare plain: number;
    constructor(@Log() readonly first: number, private second = 2) { super(); this.other += this.second; }
    @Log() method(@Log() text: string) { return text; }
    @Log() get getter() { return 1; }
  }
  const account = new Account(1);
  console.log(Object.keys(account), 'name' in account, account.watched, account.age, account.plain, account.other);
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
  class User {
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

test('the types that frameworks read at run time', async () => {
  const options = {
    target: 'es2022',
    module: 'commonjs',
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
  };
  const { options: compilerOptions } = typescript.convertCompilerOptionsFromJson(options, '.');
  const compiled = typescript.transpileModule(types, { compilerOptions }).outputText;
  const { node } = await outputsOf({ 'program.cjs': compiled }, 'program.cjs');
  const config = JSON.stringify({ compilerOptions: options });
  const { simulated } = await outputsOf({ 'program.ts': types, 'tsconfig.json': config }, 'program.ts');
  expect(simulated).toEqual(node);
});

test.each([{ target: 'es2021' }, { target: 'es2022' }, { target: 'es2022', useDefineForClassFields: false }])(
  'fields and decorators with %o',
  async (settings) => {
    const options = { ...settings, module: 'commonjs', experimentalDecorators: true };
    const { options: compilerOptions } = typescript.convertCompilerOptionsFromJson(options, '.');
    const compiled = typescript.transpileModule(program, { compilerOptions }).outputText;
    const { node } = await outputsOf({ 'program.cjs': compiled }, 'program.cjs');
    const config = JSON.stringify({ compilerOptions: options });
    const { simulated } = await outputsOf({ 'program.ts': program, 'tsconfig.json': config }, 'program.ts');
    expect(node.length).toBeGreaterThan(3);
    expect(simulated).toEqual(node);
  },
);
