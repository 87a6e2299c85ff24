/** A project prints the same in the simulation as on Node after `tsc` has compiled all of it. */
import { join } from 'node:path';
import typescript from 'typescript';
import { expect, test } from 'vitest';
import { folderWith, runHosts, runProgram, type Files } from '../../harness.test-support.ts';
import { linesOnNode } from '../../same-as-node.test-support.ts';

async function linesOfBoth(files: Files, settings: object): Promise<readonly string[]> {
  const compilerOptions = { module: 'commonjs', lib: ['es5'], types: [], noCheck: true, ...settings };
  const folder = folderWith({
    ...files,
    'package.json': '{ "devDependencies": { "typescript": "^6" } }',
    'base.json': JSON.stringify({ compilerOptions }),
    'tsconfig.json': '{ "extends": "./base.json" }',
  });
  const { lines } = await runHosts(folder, { program: 'main.ts' });
  const { options } = typescript.convertCompilerOptionsFromJson(compilerOptions, folder);
  const roots = Object.keys(files).filter((name) => /^[\w.]+\.ts$/.test(name));
  typescript
    .createProgram(
      roots.map((name) => join(folder, name)),
      options,
    )
    .emit();
  expect(lines).toEqual(linesOnNode(folder, 'main.js'));
  return lines;
}

const entities = {
  'node_modules/kinds/index.js': '',
  'node_modules/kinds/index.d.ts': `export * from './other'; export * from './size';`,
  'node_modules/kinds/other.d.ts': `import { Size } from './size'; export type ValueOf<T> = T[keyof T];`,
  'node_modules/kinds/size.d.ts': 'export type Size = 1 | 2; export declare const enum Cost { High = 9 }',
  'globals.d.ts': 'type Cents = number;',
  'field.ts': `(Reflect as any).metadata = (_: string, type: any) => (_: object, key: string) => console.log(key, type?.name);
    export const Field = (..._: unknown[]): void => {};`,
  'types.ts': `import { ValueOf } from 'kinds';
    console.log('types.ts runs');
    export enum Role { Guest = 'guest' }
    export const State = { open: 'open' } as const;
    export type State = ValueOf<typeof State>;
    export type Tags = string[];
    export interface Shape { flag: boolean }`,
  'index.ts': `export * from './types'; export { Role as Rank } from './types';`,
  'owner.ts': `import { Field } from './field'; import { User } from './main';
    export default class Owner { @Field inCycle: User; }`,
  'main.ts': `import { Field } from './field';
    import { Rank, Shape, State, Tags } from './index';
    import * as kinds from 'kinds';
    import Owner from './owner';
    export { Size } from 'kinds';
    type Flag = Shape['flag'];
    export class User {
      @Field rank: Rank; @Field state: State; @Field tags: Tags; @Field shape: Shape; @Field flag: Flag;
      @Field size: kinds.Size; @Field cents: Cents; @Field owner: Owner; @Field maybe: Rank | null;
      @Field
      file: Upload.Kinds.File;
    }
    console.log(kinds.Cost.High, Object.keys(exports));`,
};

test.each([
  [{}, 'maybe Object'],
  [{ strictNullChecks: false }, 'maybe String'],
])('metadata, const enums and exports follow the types of other files: %j', async (more, line) => {
  const options = { experimentalDecorators: true, emitDecoratorMetadata: true, ...more };
  expect(await linesOfBoth(entities, options)).toEqual(expect.arrayContaining(['state String', line]));
});

test('metadata of a type that only `tsc` sees does not throw', async () => {
  const files = {
    'field.ts': entities['field.ts'],
    'node_modules/web/index.d.ts': 'export interface Web {}',
    'upload.ts': 'export {}; declare global { namespace Web.Upload { interface File { size: number } } }',
    'ambient.d.ts': `declare module 'no-code' { export type Id = string }`,
    'main.ts': `import { Field } from './field'; import { Web } from 'web'; import { Id } from 'no-code';
      class Form { @Field file?: Web.Upload.File; @Field late: Late; @Field id: Id; }
      type Late = Web.Upload.File; const Late = {};`,
  };
  const options = { experimentalDecorators: true, emitDecoratorMetadata: true };
  expect(await linesOfBoth(files, options)).toEqual(['file Object', 'late Object', 'id String']);
});

test.each([true, false])('CommonJS keeps its order, with esModuleInterop: %s', async (esModuleInterop) => {
  const files = {
    'call.js': 'module.exports = () => {};',
    'port.ts': `export default process.env.LATE; console.log(require.main === module, module.parent === require.main);`,
    'main.ts': `import call from './call'; import * as all from './call';
      process.env.LATE = '80';
      import port from './port';
      console.log(port, typeof (call ?? all), typeof all, require('./port').constructor.name);
      Promise.resolve().then(() => console.log('promise'));
      process.nextTick(() => console.log('tick'));`,
  };
  expect((await linesOfBoth(files, { esModuleInterop }))[1]).toMatch(/^80 .* Object$/);
});

test('with module: nodenext, a file without imports is a module, too', async () => {
  const files = { 'main.ts': `console.log(exports.__esModule, require('./one'));`, 'one.ts': 'export = 1;' };
  expect(await linesOfBoth(files, { module: 'nodenext' })).toEqual(['true 1']);
});

test('without experimentalDecorators, decorators are the standard ones', async () => {
  const main = `const log = (_: unknown, { kind }: any) => console.log(kind);
    @log class A { @log accessor a = 1; @log b() {} }`;
  expect(await linesOfBoth({ 'main.ts': main }, {})).toEqual(['accessor', 'method', 'class']);
});

test('a file for another tool still runs in a project that compiles to CommonJS', async () => {
  const files = {
    'package.json': '{}',
    'tsconfig.json': '{ "compilerOptions": { "module": "commonjs" } }',
    'plain.ts': `import path from 'node:path'; export default path.basename(import.meta.url);`,
    'waits.ts': `export const late = await Promise.resolve('late');`,
    'main.ts': `import name from './plain'; import { late } from './waits'; console.log(name, late);`,
  };
  expect((await runProgram(files, { file: 'main.ts' })).lines).toEqual(['plain.ts late']);
});

test.each([
  [{ baseUrl: 'src' }, 'lib/port', {}],
  [{ baseUrl: 'src', paths: { '*/': ['*'] } }, 'lib/port/', {}],
  [{ baseUrl: 'src', paths: { '*': ['types/*'] } }, 'lib/port', {}],
  [{}, 'lib/port', { NODE_PATH: './src' }],
])('with %j, the import %s finds its file', async (options, name, env) => {
  const files = {
    'package.json': '{}',
    'tsconfig.json': JSON.stringify({ compilerOptions: { module: 'commonjs', ...options } }),
    'src/lib/port.ts': 'export const port = 80;',
    'main.ts': `import { port } from '${name}'; console.log(port);`,
  };
  expect((await runProgram(files, { file: 'main.ts', env })).lines).toEqual(['80']);
});

test('a referenced configuration counts, with the defaults of TypeScript 5', async () => {
  const files = {
    'package.json': '{ "devDependencies": { "typescript": "~5.4.0" } }',
    'tsconfig.json': '{ "files": [], "references": [{ "path": "./app.json" }] }',
    'app.json': '{ "compilerOptions": { "experimentalDecorators": true } }',
    'main.ts': `class A { @((_, key) => console.log(key)) empty: string } console.log(Object.keys(new A()));`,
  };
  expect((await runProgram(files, { file: 'main.ts' })).lines).toEqual(['empty', '[]']);
});
