import { expect, test } from 'vitest';
import { picturePage } from './picture-page.test-support.ts';
import { runHtml } from './run-html.ts';
import type { RunPage } from '../run-page.ts';

const assets = { script: 'void 0;', scriptHash: 'sha256-x', style: 'p{margin:0}' };

function fileOf(page: RunPage, repro: string | null = null): string {
  const data = { type: 'application/json', text: JSON.stringify(page) };
  return runHtml(page, { assets, data, repro, campaign: null });
}

/** The text of a file without scripts and styles. */
function bareText(file: string): string {
  return file
    .replace(/<(script|style|title)\b[\s\S]*?<\/\1>/g, '')
    .replace(/<[^>]*>/g, '')
    .replace(/\s+/g, ' ');
}

test('HTML without scripts has verdict, expected and observed, command and timeline, in this order', () => {
  const text = bareText(fileOf(picturePage()));
  const lines = [
    'Violated no-stale-write',
    'n3 applied c1&#39;s write under token ◆41 1.902 s',
    'Expected STALE_TOKEN',
    'Observed ok',
    'npx stormglass replay zombie-holder --seed 184467',
    '9f3c·71aa·04de',
    'c1 takes lock L',
    'n3 applied it as entry 48',
  ];
  const places = lines.map((one) => text.indexOf(one));
  expect(places.every((place, i) => place > (places[i - 1] ?? -1))).toBe(true);
});

test('advice follows the timeline', () => {
  const page: RunPage = { ...picturePage(), isolation: 'Two transactions overlap.' };
  expect(bareText(fileOf(page))).toMatch(/n3 applied it as entry 48.* Two transactions overlap\./);
});

test('the policy allows only the script of the page, and nothing from elsewhere', () => {
  const [, policy] = /Content-Security-Policy" content="([^"]*)"/.exec(fileOf(picturePage()))!;
  expect(policy).toContain('default-src &#39;none&#39;; script-src &#39;sha256-x&#39;;');
  expect(policy).not.toMatch(/unsafe-eval|https?:|\*/);
});

test('data cannot close the element that contains it', () => {
  const page = picturePage();
  const hostile = '</script><script>run()</script><!--';
  const file = fileOf({ ...page, about: { ...page.about, scenario: hostile } }, JSON.stringify({ hostile }));
  // The page's own script, its data, and the repro.
  expect(file.match(/<\/?script/g)).toHaveLength(6);
  for (const id of ['repro', 'data']) {
    const [, text] = new RegExp(`id="${id}">([^<]*)</script>`).exec(file)!;
    expect(JSON.stringify(JSON.parse(text!))).toContain('</script><script>run()');
  }
});

test('a run that held has no timeline and no pair, and says so in grey', () => {
  const page = picturePage();
  const file = fileOf({
    ...page,
    verdict: {
      ...page.verdict,
      state: 'held',
      property: null,
      rule: null,
      sentence: 'All 7 properties passed.',
    },
    pair: null,
    steps: [],
    stepEvents: [],
  });
  expect(file).toContain('held-mark');
  expect(file).toContain('All 7 properties passed.');
  expect(file).not.toContain('violation-mark');
  expect(file).not.toContain('id="timeline"');
});

test('a long side of the pair ends after a whole word, and can be opened', () => {
  const page = picturePage();
  const answer = 'restored the snapshot of 20; its log was durable up to 30';
  const observed = { ...page.pair!.observed, answer };
  const extras = { assets, data: { type: 'application/json', text: '{}' }, repro: null, campaign: null };
  const file = runHtml({ ...page, pair: { ...page.pair!, observed } }, extras);
  expect(file).toContain('<code>restored the snapshot of 20; its log…</code>');
  expect(file).toContain(`<p>${answer}</p>`);
  expect(runHtml(page, extras)).not.toContain('<summary>In full</summary>');
});

test('texts of a megabyte are short in marks, and longer but bounded in the details', () => {
  const page = picturePage();
  const long = `n3 ${'x'.repeat(1_000_000)}`;
  const observed = { ...page.pair!.observed, answer: long, reason: long };
  const file = runHtml(
    { ...page, verdict: { ...page.verdict, sentence: long }, pair: { ...page.pair!, observed } },
    { assets, data: { type: 'application/json', text: '{}' }, repro: null, campaign: null },
  );
  expect(file.length).toBeLessThan(150_000);
  expect(file).toContain('1,000,003 characters');
});
