import { expect, test } from 'vitest';
import { runProgram } from '../../harness.test-support.ts';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('contexts, scripts and functions behave as on Node', () =>
  expectSameAsNode(`
    import vm from 'node:vm';
    const show = (work) => { try { console.log(JSON.stringify(work())); } catch (e) { console.log(e.name, e.code); } };
    const object = { n: 1 };
    show(() => [vm.runInNewContext('globalThis.menu = ["tea"]; var m = n + 1; m', object), object]);
    show(() => [Object.getOwnPropertyNames(object).sort(), vm.isContext(object), vm.isContext({})]);
    show(() => vm.runInContext('[typeof process, typeof require, typeof setTimeout, m]', object));
    show(() => vm.runInNewContext('[]') instanceof Array);
    show(() => vm.runInNewContext('[Date, Math.max(1, 2)]', { Date: 'mine' }));
    show(() => vm.runInNewContext('eval("1")', {}, { contextCodeGeneration: { strings: false } }));
    const script = new vm.Script('n += 1', { filename: 'count.js' });
    show(() => [script.runInContext(object), script.runInContext(object), script.runInNewContext({ n: 7 })]);
    show(() => new vm.Script('n +'));
    show(() => vm.runInContext('1', {}));
    show(() => vm.runInNewContext('1 + 1', {}, { timeout: 600_000 }));
    show(() => vm.compileFunction('return a + b + process.argv.length', ['a'], { contextExtensions: [{ b: 2 }] })(1));
    show(() => vm.compileFunction('return n', [], { parsingContext: object })());
    show(() => vm.runInThisContext('var total = 2; function twice(x) { return 2 * x; } this === globalThis'));
    show(() => [twice(total), vm.runInThisContext('(function () { return process; })', { timeout: 600_000 })() === process]);
    setImmediate(() => console.log('next event'));
    vm.runInNewContext('(async () => { await 0; await 0; log("promise"); })()', { log: console.log });
  `));

test('a new context has the clock, zone and random numbers of its program', async () => {
  const text = `
    import vm from 'node:vm';
    const code = \`[Date.now(), new Date().getHours(), new (new Date().constructor)().getFullYear(),
      new Intl.DateTimeFormat().format(), globalThis.Math.random()].join(' ')\`;
    const hiding = vm.createContext({ Date: 1, Math: 2 });
    delete hiding.Date;
    delete hiding.Math;
    const objects = [{}, Object.freeze({}), Object.create(null), hiding, vm.constants.DONT_CONTEXTIFY];
    for (const object of objects) console.log(vm.runInContext(code, vm.createContext(object)));`;
  const run = (seed: number) => runProgram(text, { seed, env: { TZ: 'Asia/Tokyo' } });
  const [first, again, other] = [await run(1), await run(1), await run(2)];
  expect(first.lines).toEqual(
    Array(5).fill(expect.stringMatching(/^1700000000\d{3} 7 2023 11\/15\/2023 0\./)),
  );
  expect(again.lines).toEqual(first.lines);
  expect(other.lines).not.toEqual(first.lines);
});

test('declarations do not outlast a run, and stacks have no real path', async () => {
  const text = `
    import vm from 'node:vm';
    console.log(typeof seen, vm.runInThisContext('let once = 1; var seen = once; globalThis.set = 2; seen'), set);
    try { vm.runInNewContext('\\nthrow new Error("no")', {}, '/app/page.js'); } catch ({ stack }) { console.log(stack); }`;
  const lines = ['undefined 1 2', 'Error: no', '    at <anonymous> (/app/page.js:2)'];
  expect((await runProgram(text)).lines.slice(0, 3)).toEqual(lines);
  expect((await runProgram(text)).lines.slice(0, 3)).toEqual(lines);
  expect(globalThis).not.toHaveProperty('once');
});

test('a time limit ends endless code', async () => {
  const { lines } = await runProgram(`
    import vm from 'node:vm';
    try { vm.runInNewContext('for (;;);', {}, { timeout: 5 }); } catch ({ message }) { console.log(message); }`);
  expect(lines).toEqual(['Script execution timed out after 5ms']);
});
