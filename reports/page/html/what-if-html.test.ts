import { describe, expect, test } from 'vitest';
import type { Html } from './html.ts';
import { momentOf } from '../lanes/moment.ts';
import { picturePage } from './picture-page.test-support.ts';
import type { RunPage, WhatIf, WithoutFault } from '../run-page.ts';
import { inevitableHtml, whatIfHtml } from './what-if-html.ts';

const picture = picturePage();
const at = (step: number) => picture.steps[step - 1]!;

function without(fault: string, changes: Partial<WithoutFault> = {}): WithoutFault {
  return { episode: 7, fault, fromUs: 3_702_000, outcome: 'held', property: null, atUs: null, ...changes };
}

/**
 * The design's run, reseeded at its steps 3 to 9. The numbers say how many of 20 runs broke, and how many
 * were undecided.
 */
function asked(
  violated: readonly number[],
  changes: Partial<WhatIf> = {},
  undecided: readonly number[] = [],
): RunPage {
  const instants = violated.map((n, i) => {
    const { at: atUs, seq } = at(i + 3);
    return { atUs, seq, violated: n, undecided: undecided[i] ?? 0 };
  });
  const step = violated.findLastIndex((n) => n < 20) + 1 + 3;
  const inevitable = step - 3 < violated.length;
  const reseeded = {
    runs: 20,
    instants,
    inevitableStep: inevitable ? step : null,
    inevitableUs: inevitable ? at(step).at : null,
  };
  return { ...picture, whatIf: { without: [], reseeded, ...changes } };
}

function textOf(html: Html | null): string {
  return html!.text
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();
}

describe('what if', () => {
  test('says for each fault whether the run holds without it', () => {
    const page = asked([20], {
      without: [
        without('partition of n0, n1 at 3.741 s', { outcome: 'still', atUs: 15_255_000 }),
        without('pause of c1 at 3.702 s'),
        without('pause of n1 at 2.000 s', {
          outcome: 'again',
          difference: 'elsewhere, 1.027 s later',
          atUs: 1,
        }),
        without('crash of n2 at 1.000 s', { outcome: 'other', property: 'vote-once', atUs: 2_000_000 }),
        without('slow of n2 at 0.500 s', { outcome: 'undecided', property: 'linearizable-lock' }),
      ],
    });
    const text = textOf(whatIfHtml(page));
    expect(text).toContain('The violation needs pause of c1 at 3.702 s and crash of n2 at 1.000 s.');
    expect(text).toContain('without fault 7, partition of n0, n1 at 3.741 s it still breaks');
    expect(text).toContain('without fault 7, pause of c1 at 3.702 s it passes');
    expect(text).toContain('without fault 7, crash of n2 at 1.000 s vote-once breaks instead, at 2.000 s');
    expect(text).toContain('without fault 7, pause of n1 at 2.000 s it breaks elsewhere, 1.027 s later');
    expect(text).toContain('2 faults before without fault 7, crash of n2');
    expect(text).toContain('without fault 7, slow of n2 at 0.500 s linearizable-lock is undecided');
  });

  test('adds how many runs hold with the fault and other random choices, unless all break', () => {
    const fault = without('pause of c1 at 3.702 s', { fromUs: at(3).at });
    expect(textOf(whatIfHtml(asked([2, 20], { without: [fault] })))).toMatch(
      /it passes so do 18 of 20 with it “With it”: these runs keep the fault, and make other random choices/,
    );
    expect(textOf(whatIfHtml(asked([20, 20], { without: [fault] })))).toMatch(/it passes To look/);
    const earlier = { ...fault, fromUs: 0 };
    expect(textOf(whatIfHtml(asked([2, 20], { without: [earlier] })))).toMatch(/it passes To look/);
  });

  test('says why nothing was tried', () => {
    expect(whatIfHtml(picture)).toBeNull();
    expect(inevitableHtml(picture)).toBeNull();
    const leftOut = { ...picture, whatIfLeftOut: 'its runs are made later.' };
    expect(textOf(whatIfHtml(leftOut))).toBe('What if Not asked: its runs are made later.');
    expect(textOf(whatIfHtml(asked([20])))).toBe('What if No fault struck before the violation.');
    const long = asked([20], { reseeded: null });
    expect(textOf(whatIfHtml(long))).toContain('Not asked: a run of 18,204 events takes too long');
    expect(textOf(inevitableHtml(long))).toContain('Not asked: a run of 18,204 events takes too long');
  });

  test('names of faults and properties cannot become HTML, and long ones are shortened', () => {
    const hostile = `<img src=x onerror=alert(1)>"'\u202e${'x'.repeat(1e6)}`;
    const page = asked([20], {
      without: [without(hostile, { outcome: 'other', property: hostile, atUs: 1 }), without('__proto__')],
    });
    const { text } = whatIfHtml(page)!;
    expect(text).not.toContain('<img');
    expect(text).not.toContain('\u202e');
    expect(text.length).toBeLessThan(4_000);
  });
});

describe('inevitable', () => {
  test('names the step from which every run breaks, and the last one before it', () => {
    const html = inevitableHtml(asked([0, 1, 2, 20, 20, 20, 20]));
    expect(textOf(html)).toContain(
      'Inevitable from step 6 With other random choices from 13.353 s on, 20 of 20 runs break; from the instant before, 2 of 20.',
    );
    expect(html!.text.match(/<g class="instant inevitable"/g)).toHaveLength(4);
    expect(html!.text.match(/<g class="instant"/g)).toHaveLength(3);
  });

  test('ignores a curve that reaches the top and falls again', () => {
    expect(textOf(inevitableHtml(asked([20, 20, 19, 20])))).toContain(
      'Inevitable from step 6 With other random choices from 13.353 s on, 20 of 20 runs break; from the instant before, 19 of 20.',
    );
  });

  test('says if the violation was inevitable from the start, or never', () => {
    expect(textOf(inevitableHtml(asked([20, 20])))).toContain(
      'Inevitable from step 3 With other random choices from 3.702 s on, the first instant tried, 20 of 20 runs break.',
    );
    expect(textOf(inevitableHtml(asked([20, 19])))).toContain(
      'Never inevitable With other random choices from 3.741 s on, the last instant tried, 19 of 20 runs break.',
    );
  });

  test('gives the time if it is after the last step before the violation', () => {
    const { whatIf } = asked([0, 20]);
    const reseeded = { ...whatIf!.reseeded!, inevitableStep: null, inevitableUs: null };
    expect(textOf(inevitableHtml(asked([0, 20], { reseeded })))).toContain(
      'Inevitable from 3.741 s With other random choices from 3.741 s on, 20 of 20 runs break; from the instant before, 0 of 20.',
    );
  });

  test('shows undecided runs separately, and does not count them as holding', () => {
    const fault = without('pause of c1 at 3.702 s', { fromUs: at(3).at });
    const some = asked([2, 20], { without: [fault] }, [3, 0]);
    expect(textOf(inevitableHtml(some))).toContain('from the instant before, 2 of 20 (3 undecided).');
    expect(textOf(inevitableHtml(some))).toContain('step 3 2 of 20 (3 undecided) 3.741 s step 4 20 of 20');
    expect(inevitableHtml(some)!.text.match(/<rect\s+class="open"/g)).toHaveLength(1);
    expect(textOf(whatIfHtml(some))).toMatch(/it passes so do 15 of 20 with it/);
    const none = asked([17], { without: [fault] }, [3]);
    expect(textOf(whatIfHtml(none))).toMatch(/it passes To look/);
    expect(textOf(inevitableHtml(none))).toContain(
      'Whether inevitable is undecided With other random choices from 3.702 s on, the last instant tried, 17 of 20 runs break (3 undecided).',
    );
    expect(textOf(inevitableHtml(asked([16], {}, [3])))).toContain('Never inevitable');
  });

  test('has the numbers next to the plot, and each time links to it', () => {
    const html = inevitableHtml(asked([0, 1, 2, 20]))!;
    expect(textOf(html)).toContain('3.702 s step 3 0 of 20 3.741 s step 4 1 of 20 4.011 s step 5 2 of 20');
    const links = [...html.text.matchAll(/<a href="#([^"]*)"/g)].map(([, href]) => href!);
    expect(links.map((href) => momentOf(picture, href.replaceAll('&amp;', '&'))?.step)).toEqual([3, 4, 5, 6]);
  });
});
