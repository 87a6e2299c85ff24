import { expect, test } from 'vitest';
import { StatesBuilder } from '../data/states-builder.test-support.ts';
import { hasOwnMessages, type RunPage } from '../run-page.ts';
import { picturePage } from './picture-page.test-support.ts';
import { replicasHtml } from './replicas-html.ts';
import { runHtml } from './run-html.ts';

const textOf = (markup: string): string =>
  markup
    .replace(/<[^>]*>/g, '')
    .replace(/\s+/g, ' ')
    .trim();

function fileOf(page: RunPage): string {
  const assets = { script: '', scriptHash: '', style: '' };
  return runHtml(page, { assets, data: { type: 'text/plain', text: '' }, repro: null, campaign: null });
}

/** n1 adopts a shorter log in event 2, n0 crashes in event 3, and n1 throws in event 4. */
function truncatingRun(): StatesBuilder {
  const run = new StatesBuilder(2);
  const sender = run.state(0, { view: 1, log: ['e1'] });
  run.state(1, { view: 1, log: ['e1', 'e2', 'e3'] });
  run.state(1, { view: 1, log: ['e1'] }, { message: run.send(sender, 1, 'copy') });
  run.step(0, { observed: [{ kind: 'crashed' }] });
  run.state(1, { view: 2, log: ['e1'] }, { observed: [{ kind: 'threw' }] });
  return run;
}

test('the table marks the part that the step has changed, and links to the change before', () => {
  const { text } = replicasHtml(truncatingRun().page(), 2, 0);
  expect(textOf(text)).toContain('State at 0.003 s n1 got copy from n0, and changed 1 field n0 n1 view');
  expect(text.match(/<td class="changed">[^]*?<\/td>/g)).toEqual([
    expect.stringMatching(/href="#t=0.002"[^]*\[e1, <del>e2, e3<\/del>\][^]*\[e1\]/),
  ]);
});

test('without scripts, the file has the last states of a host that is down and of one that threw', () => {
  const text = textOf(fileOf(truncatingRun().page()));
  expect(text).toMatch(
    /n0 down · its last state n1 threw · its last state view .* 1 → 2 log .*\[e1\] .*\[e1\]/,
  );
});

test('a fault in the timeline does not get the changes of the event before it', () => {
  const page = truncatingRun().page([{ number: 1, seq: 3, at: 3_500, node: null, text: '', rule: 'fault' }]);
  const { text } = replicasHtml(page, 2, 1);
  expect(textOf(text)).toContain('State after step 1 no state changed');
  expect(text).not.toContain('class="changed"');
});

test('clients have a table of their own, and names and values are escaped', () => {
  const run = new StatesBuilder(1, 2);
  run.state(0, { view: 1 });
  run.state(1, { '<img>': '<script>' });
  const tables = replicasHtml(run.page(), 1, 0).text.match(/<table[^]*?<\/table>/g)!;
  expect(tables.map(textOf)).toEqual([
    'n0 view ← 0.001 s 1',
    'c0 &lt;img&gt; – → &quot;&lt;script&gt;&quot;',
  ]);
});

test('a long value opens to more, and one that was cut is not compared', () => {
  const run = new StatesBuilder(1);
  for (const length of [100, 20_000]) run.state(0, { log: Array.from({ length }, (_, i) => i) });
  const page = run.page();
  expect(replicasHtml(page, 0, 0).text).toMatch(/<summary>100 elements<\/summary>\s*<pre[^>]*>\[0, .* 50, /);
  expect(replicasHtml(page, 1, 0).text).not.toContain('<del>');
});

test('the page says what it has left out', () => {
  const page = truncatingRun().page();
  const table = page.replicas!;
  const replicas = {
    ...table,
    known: table.known.with(2, 0),
    fieldsLeftOut: 3,
    values: [...table.values, '[1…'],
  };
  const { text } = replicasHtml({ ...page, replicas }, 2, 0);
  expect(text).not.toContain('<table');
  expect(textOf(text)).toMatch(/left out .* at 1 event\..* 3 more fields\..* only the beginning .* --dump/);
});

test('a page of the built-in Raft gets neither the table nor labels on its arrows', () => {
  expect(fileOf(picturePage())).not.toContain('id="replicas"');
  expect([picturePage(), truncatingRun().page()].map(hasOwnMessages)).toEqual([false, true]);
});
