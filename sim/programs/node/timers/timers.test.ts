import { test } from 'vitest';
import { expectSameEnding } from '../../kernel/ending.test-support.ts';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('timers that are cleared, refreshed and awaited', () =>
  expectSameAsNode(`
    import { setInterval as every, setTimeout as sleep } from 'node:timers/promises';
    const keep = setInterval(() => {}, 1_000);
    // A timer that must come first is also set first, because a busy machine may stop between two lines.
    setTimeout(() => clearTimeout(Number(second)), 10);
    const second = setTimeout(() => console.log('never'), 40);
    await new Promise((done) => {
      const since = performance.now();
      setTimeout(() => late.refresh(), 50);
      const late = setTimeout(() => done(console.log('refreshed', performance.now() - since > 120)), 100);
    });
    const ticks = [];
    for await (const tick of every(5, 'tick')) if (ticks.push(tick) === 3) break;
    console.log(ticks, await sleep(1, 'value'));
    const options = { signal: AbortSignal.timeout(10) };
    await sleep(60_000, null, options).catch(({ name, code, cause }) => console.log(name, code, cause.name));
    for (const wrong of [undefined, 'text']) try { setTimeout(wrong); } catch ({ message }) { console.log(message); }
    clearInterval(keep);`));

test('a loop that looks at the clock lets timers fall due', () =>
  expectSameEnding(`
    let rounds = 0;
    let isOver = false;
    const round = () => {
      if (rounds++ === 0) setTimeout(() => (isOver = true), 1);
      for (const began = Date.now(); Date.now() - began < 3; );
      if (isOver) console.log(rounds <= 3);
      else setImmediate(round);
    };
    round();`));

test('timers as numbers, and globals that are gone', () =>
  expectSameEnding(`
    import timers from 'node:timers';
    const number = +setTimeout(() => console.log('never'), 5);
    clearTimeout(String(number));
    delete globalThis.setTimeout;
    console.log(typeof number, typeof globalThis.setTimeout);
    timers.setTimeout((...words) => console.log(...words), 2, 'still', 'there');`));
