import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../../core/observe-requests.ts';
import { PROBES } from '../../../../../sim/programs/index.ts';
import type { Observed } from '../observed.ts';
import { Probes } from '../probes.ts';
import { Notes } from '../request/notes.ts';
import { watched } from '../request/proxies.ts';
import { instrumented } from './instrument.ts';

const AsyncFunction = (async () => {}).constructor as FunctionConstructor;

/** Runs the body of a function with probes, which gets `body` as if it was sent. */
async function run(text: string, body: Json = {}): Promise<Observed & { readonly result: unknown }> {
  const lines: string[] = [];
  const probed = instrumented(text, (line) => lines.push(String(line)) - 1);
  expect(probed.split('\n').length).toBe(text.split('\n').length);
  const notes = new Notes({ parts: { body }, json: undefined });
  const given = watched(notes, structuredClone(body), notes.sent.part('body'));
  const result: unknown = await new AsyncFunction(PROBES, 'body', probed)(new Probes({ notes }), given);
  notes.isMuted = true;
  return { ...notes.result(lines), result };
}

describe('instrumented text', () => {
  it.each([
    `let n = 0; const o = { get a() { n += 1; return [1]; } }; o.a.includes(1); o['a'].length < 2; return n;`,
    `const o = null; return [o?.a.b.c, o?.a?.b.c(), o?.[0].x, o?.includes(1), delete o?.a];`,
    `const o = { n: 1, f() { return this.n; } }; return [o.f(), (o.f)(), o?.f(), o.f?.(), o['f'](), (o?.f)()];`,
    `const o = { a: {} }; o.a.b = 1; o.a.b++; [o.c] = [2]; ({ x: o.d = 3, ...o.e } = {}); (o.f) ||= 4; return o;`,
    `const o = { a: { B: class { c = 1; } }, t: () => Array }; return [new o.a.B().c, new o.a.B, new o.t\`\`(2)];`,
    `class A { f() { return 1; } } class B extends A { #p = 2; g() { return [super.f(), #p in this]; } }
     return new B().g();`,
    `function* g() { return (yield 1) === (yield 2) ? [3].includes(yield) : yield; }
     const i = g(); return [i.next(), i.next(5), i.next(5), i.next(3)];`,
    `const t = { a: 1 }; return [t[await 'a'] < await 2, t[0, 'a'], await t.b ?? 3];`,
    `return [typeof nowhere === 'object', 'function' != typeof(nowhere), (typeof 1) == 'number'];`,
    `function f() { 'use strict'\n return this; } return f();`,
    `let a = 1\nif (a) a = 2\nelse return 0\na === 2 // why\n  && a++\nif(!a)return(a).b;return[a].length`,
    `const f = ({ a, b: { c } = {} }, d = a, [e] = [c],) => [a, c, d, e];
     return [f.length, f({ a: 1 }), f({ b: { c: 2 } }, 3)];`,
    `const o = { set a({ b }) { this.b = b; }, f({ c } = { c: 1 }, ...r) { return [c, r]; } };
     o.a = { b: 2 }; return [o.b, o.f()];`,
    `class A { constructor({ a } = {}) { this.a = [a, arguments.length]; } } return [new A().a, new A({ a: 1 }).a];`,
    `const r = []; for (const x of [1, 2, 3]) switch (x) { case 1: case r.length: r.push('a'); default: r.push(x); }
     return r;`,
    `let n = 0; const v = { valueOf: () => (n += 1) }; return [v < 5, v == 2, 'valueOf' in v, n];`,
    `const r = /a/g; return [r.test('aa'), r.lastIndex, 'ab'.match(/b/).index, new Map([[1, 2]]).get(1)];`,
    `const log = []; const p = new Proxy({}, new Proxy({}, { get: (_, trap) => void log.push(trap) }));
     p.a; p['b']; const { c } = p; return log;`,
    `try { throw 1, new RangeError('no'); } catch ({ name }) { return name; }`,
    `const f = () => ({}), g = 0 || function () {}; a: if (f) break a; return [f(), f.name, g.name];`,
    `body.a = { b: 1 }; return [JSON.stringify(body), Object.freeze(body).a];`,
  ])('does the same: %s', async (text) => {
    expect((await run(text)).result).toEqual(await new AsyncFunction('body', text)({}));
  });

  it.each([
    [`body.a !== 'x'`, ['equal text x']],
    [
      `['x', 'y'].includes(body.a); new Set(['z']).has(body.a)`,
      ['equal text x', 'equal text y', 'equal text z'],
    ],
    [`['x'].some((one) => one === body.a)`, ['equal x text']],
    [`const y = 'y'; switch (body.a) { case 'x': case y: }`, ['equal text x', 'equal text y']],
    [`({ x: 1 })[body.a]; body.a in { y: 1 }`, ['equal text x', 'equal text y']],
    [`body.n >= 10; new Date(5) < new Date(6)`, ['order 42 10', 'date 5 6']],
    [`typeof body.a === 'number'; Array.isArray(body.a)`, ['type text number', 'type text array']],
    [`Number.isInteger(body.n); isNaN(new Date(body.a))`, ['type 42 integer', 'type text date']],
    [`body.n.trim?.()`, ['type 42 string']],
    [`8 > body.a.trim().length`, ['length text 8']],
    [`/^\\d$/.test(body.a); body.a.match(/z/); /t/.test(body.a)`, ['pattern text ^\\d$', 'pattern text z']],
    [`body.a.startsWith('Bearer ')`, ['prefix text Bearer ']],
    [`body.a === undefined; body.a != null`, []],
  ])('compares: %s', async (text, expected) => {
    const { comparisons } = await run(text, { a: 'text', n: 42 });
    expect(comparisons.map(({ kind, left, right }) => `${kind} ${left} ${right}`)).toEqual(expected);
  });

  it('keeps the last comparisons', async () => {
    const { comparisons } = await run('for (let i = 0; i < 5000; i += 1);');
    expect([comparisons.length, comparisons.at(-1)!.left]).toEqual([400, 5000]);
  });

  it('notes reads of the body, of its copies and of its texts', async () => {
    const { missing, read, lists } = await run(
      `body.then; body.$__; body.own = 1; body.own; body.rows[0].price;
      const copy = { ...body };
      copy.one; (({ two, place: { city } }) => {})(copy); ({ other: 1 }).three;
      for (const _ of body.items);
      body.tags.map?.(String); body.place;`,
      { place: 'p1', items: 'i1', tags: 't1', rows: [{}] },
    );
    expect(missing.map(String)).toEqual(['body,rows,0,price', 'body,one', 'body,two', 'body,place,city']);
    expect(lists.map(String)).toEqual(['body,items', 'body,tags']);
    expect(read.at(-1)).toEqual(['body', 'place']);
  });

  it('has more blocks for a request that gets further, and the line that refuses', async () => {
    const text = `try {\nif (!body.a) throw new Error('no a');\nif (!body.b) return;\nbody.c;\n} catch {}`;
    const [none, one, both] = await Promise.all(
      [{}, { a: 1 }, { a: 1, b: 1 }].map((body) => run(text, body)),
    );
    expect(none).toMatchObject({ errors: ['no a'], line: '2' });
    expect([...one!.blocks].some((block) => !none!.blocks.has(block))).toBe(true);
    expect([...both!.blocks].some((block) => !one!.blocks.has(block))).toBe(true);
  });
});
