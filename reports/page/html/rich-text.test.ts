import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { escaped } from './html.ts';
import { picturePage } from './picture-page.test-support.ts';
import { rich, tokenColours } from './rich-text.ts';

const colours = tokenColours(picturePage());

test('tokens become chips in the colour of their grant, whatever words are before them', () => {
  expect(rich('wrote under token 41 or ◆45', colours).text).toBe(
    'wrote under token <span class="token token-0">◆41</span> or <span class="token token-1">◆45</span>',
  );
  expect(rich('tokens 41, 45 and 7', colours).text).toBe(
    'tokens <span class="token token-0">◆41</span>, <span class="token token-1">◆45</span> and <span class="token">◆7</span>',
  );
  expect(rich("L's token was 45.", colours).text).toBe(
    'L&#39;s token was <span class="token token-1">◆45</span>.',
  );
});

test('values in quotes and assignments are monospaced, but not the end of the sentence', () => {
  expect(rich('wrote ledger = "a b": ok', colours).text).toBe(
    'wrote <code>ledger = &quot;a b&quot;</code>: ok',
  );
  expect(rich('cas k0 = 17, then "x".', colours).text).toBe(
    'cas <code>k0 = 17</code>, then <code>&quot;x&quot;</code>.',
  );
});

test('a name with a colon is marked as a whole', () => {
  expect(rich('asked: putSiblings union:0 = w9', colours).text).toBe(
    'asked: putSiblings <code>union:0 = w9</code>',
  );
});

test.each(['1×', '2 waiting', '4,000 ms'])('the count in "token 41, %s" is not a token', (count) => {
  expect(rich(`token 41, ${count}`, colours).text).toBe(
    `token <span class="token token-0">◆41</span>, ${count}`,
  );
});

test('numbers that are not tokens stay unchanged', () => {
  expect(rich('appended entry 41 (term 3), tokenised 45', colours).text).toBe(
    'appended entry 41 (term 3), tokenised 45',
  );
  for (const length of ['0.844 s', '13 s', '7 ms'])
    expect(rich(`a write under token 45, ${length} after lock l0`, colours).text).toBe(
      `a write under token <span class="token token-1">◆45</span>, ${length} after lock l0`,
    );
});

test('any text reads the same without its marks, and cannot contain an element', async () => {
  const texts = fc.oneof(
    fc.string({ unit: 'grapheme' }),
    fc
      .array(fc.constantFrom('token 41', '"', '<img onerror=x>', ' = ', 'k', '\\', '&amp;', '\u202e', "'"))
      .map((parts) => parts.join('')),
  );
  await fc.assert(
    fc.property(texts, (text) => {
      const made = rich(text, colours).text;
      const bare = made.replace(/<\/?(?:code|span)(?: class="token[ \w-]*")?>/g, '');
      expect(bare).not.toMatch(/[<>]/);
      expect(bare.replaceAll('◆', '')).toBe(escaped(text).replaceAll('◆', ''));
    }),
  );
});

// A search with backtracking would take minutes for the first one, and so meet the timeout of the test.
test('300,000 characters that look like marks are formatted without backtracking', () => {
  for (const one of ['"', '"a', 'a = ', 'token 1, ', 'a.']) {
    const text = one.repeat(300_000 / one.length);
    expect(rich(text, colours).text.length).toBeGreaterThanOrEqual(text.length);
  }
});
