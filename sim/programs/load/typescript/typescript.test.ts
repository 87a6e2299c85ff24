import { Session } from 'node:inspector';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { folderWith, runHosts, runProgram } from '../../harness.test-support.ts';

const files = {
  'program.ts': `
    import { Colour, type Shape } from './shapes.js';
    import { render } from './page.tsx';
    import config from './config.json';
    const enum Size { Small = 1, Large }
    abstract class Base<T> {
      constructor(protected readonly first: T, public second = Size.Large) {}
    }
    function twice(_: unknown, __: string, it: PropertyDescriptor): void {
      const { value } = it;
      it.value = function (this: unknown) { return 2 * value.call(this); };
    }
    class Sum extends Base<number> {
      @twice total(): number { return this.first + this.second; }
    }
    const columns: string[] = [];
    const Column = () => (_: object, name: string): void => void columns.push(name);
    class User { @Column() name!: string; @Column() age = 5; }
    console.log(columns.join(), new User().age, 'name' in new User());
    const shape = { colour: Colour.Green } satisfies Shape;
    console.log(shape.colour, Colour[0], new Sum(1).total(), render(), config.port, require('./config.json') === config, __dirname.length > 1);`,
  'aliased.ts': `
    import { Colour } from '@shapes';
    import { render } from 'pages/page.js';
    import { isIP } from 'net';
    import untyped from 'untyped';
    console.log(Colour.Green, render(), isIP('::'), untyped.name);`,
  // As Nest and many monorepos have it.
  'tsconfig.json': `{
    "compilerOptions": { "experimentalDecorators": true, "baseUrl": ".", "paths": { "@shapes": ["shapes"], "pages/*": ["nowhere/*", "*"], "untyped": ["untyped.d.ts"] } }, // comment
  }`,
  'untyped.d.ts': `export declare const name: string;`,
  'node_modules/untyped/index.js': `exports.name = 'a package';`,
  'shapes.ts': `
    export enum Colour { Red, Green = 'green' }
    export interface Shape { colour: Colour }`,
  'page.tsx': `
    /** @jsx h */
    const h = (tag: string, props: { id: string } | null, ...inner: string[]) => tag + props?.id + inner.join('');
    export const render = (): string => <p id="1">text</p>;`,
  'config.json': `{ "port": 80 }`,
};

test('TypeScript runs unchanged: enums, parameter properties, decorators, JSX, imports of .js files', async () => {
  expect((await runProgram(files, { file: 'program.ts' })).lines).toEqual([
    'name,age 5 true',
    'green Red 6 p1text 80 true true',
  ]);
});

test('a parameter may have both a decorator and a default value', async () => {
  const program = {
    'limits.ts': 'export const SIZE = 20;',
    'main.ts': `import { SIZE } from './limits.ts';
      const seen: string[] = [];
      const From = (name: string) => (_: object, key: string | undefined, at: number) => void seen.push(name + key + at);
      const Plain = (): any => () => {};
      @Plain()
      class Notes {
        constructor(@From('a') private readonly limit: number = 3) {}
        @Plain()
        list(@From('b') page = 1, @From('c') size: number = SIZE as number, @From('d') { sort } = { sort: 'up' }) {
          return [this.limit, page, size, sort].join();
        }
      }
      console.log(new Notes().list(), new Notes(4).list(2), seen.sort().join());`,
  };
  expect((await runProgram(program, { file: 'main.ts' })).lines).toEqual([
    '3,1,20,up 4,2,20,up aundefined0,blist0,clist1,dlist2',
  ]);
});

test('a class has the types of its parameters as metadata, and no type of its own', async () => {
  const main = `const keys: string[] = [];
    (Reflect as any).metadata = (key: string) => () => void keys.push(key);
    const Plain = (): any => () => {};
    @Plain()
    class Notes {
      constructor(@Plain() limit: number) {}
    }
    console.log(keys.join());`;
  expect((await runProgram({ 'main.ts': main }, { file: 'main.ts' })).lines).toEqual(['design:paramtypes']);
});

test('path aliases of the nearest tsconfig.json are followed', async () => {
  expect((await runProgram(files, { file: 'aliased.ts' })).lines).toEqual(['green p1text 6 a package']);
});

test('a breakpoint in a TypeScript file stops on its line', async () => {
  const folder = folderWith({
    'stops.ts': `interface Order {
       id: number;
     }

     function pay({ id }: Order): number {
       const paid: number = id * 2;
       return paid;
     }
     console.log(pay({ id: 4 }));`,
  });
  const session = new Session();
  session.connect();
  const stops: unknown[] = [];
  session.on('Debugger.paused', ({ params }) => {
    const [{ functionName, location }] = params.callFrames as [(typeof params.callFrames)[0]];
    stops.push([functionName, location.lineNumber + 1]);
  });
  try {
    session.post('Debugger.enable');
    session.post('Debugger.setBreakpointByUrl', {
      url: pathToFileURL(join(folder, 'stops.ts')).href,
      lineNumber: 6,
    });
    expect((await runHosts(folder, { program: 'stops.ts' })).lines).toEqual(['8']);
  } finally {
    session.disconnect();
  }
  expect(stops).toEqual([['pay', 7]]);
});

test('a require in a cycle gets the exports that a file with imports fills later', async () => {
  const cycle = {
    'program.ts': `require('./a'); console.log(require('./b').ask());`,
    'a.ts': `import { sep } from 'node:path'; require('./b'); exports.answer = () => sep;`,
    'b.ts': `const a = require('./a'); exports.ask = () => a.answer();`,
    'package.json': '{}',
  };
  expect((await runProgram(cycle, { file: 'program.ts' })).lines).toEqual(['/']);
});
