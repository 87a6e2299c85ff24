/**
 * Finds the value that an assertion's sentence names. A finding says what it is about, and errors can carry
 * that too. But most users' assertions are plain sentences: `order 7 was charged twice`. If a client passed
 * that value in a call, the finding gets `about: { order: 7 }` here, so that a timeline can find the events
 * about it.
 */
import type { About, Finding } from '../../../properties/finding.ts';
import { placeOf, references, withoutCompared, lowerCaseWords } from '../../../reports/programs/topic.ts';
import type { ScenarioPlan } from '../../engine/author/scenario.ts';

/** Adds the value that the message names, unless the finding says what it is about. */
export function withValueInSentence(finding: Finding, plan: ScenarioPlan): Finding {
  const value = finding.about === undefined ? (namedValue(finding, plan) ?? belowZero(finding)) : null;
  return value === null ? finding : { ...finding, about: value };
}

/** `the balance is -7` is about `{ balance: -7 }`, which a program has computed. */
function belowZero({ message }: Finding): About | null {
  const [, name, value] =
    /(\p{L}+)(?: is| was| became| =|:) (-\d+(?:\.\d+)?)(?![\w-])/u.exec(withoutCompared(message)) ?? [];
  return name === undefined || references.has(name) ? null : { [name]: Number(value) };
}

/**
 * Prefers a value that appears with its name, or that is a name itself. A bare number may be a count, so a
 * wrong answer is better evidence.
 */
function namedValue({ message, wrongAnswer }: Finding, { clients, world }: ScenarioPlan): About | null {
  // The 1 of `shop-1` is no value, nor is the 7 of `the balance is -7`.
  const hosts = world.hostNames ?? [];
  const named = hosts.reduce((text, host) => text.replaceAll(host, ''), withoutCompared(message));
  const said = lowerCaseWords(named.replaceAll(/(?<!\S)-\d+/g, ''));
  let bare: About | null = null;
  for (const { op } of clients.flatMap((client) => client.operations)) {
    const { f: _, ...fields } = (op ?? {}) as { readonly [name: string]: unknown };
    for (const [name, given] of Object.entries(fields)) {
      if (typeof given !== 'string' && typeof given !== 'number') continue;
      const value = lowerCaseWords(String(given));
      if (value.length === 0 || placeOf(value, said) < 0) continue;
      const isName = value.some((word) => Number.isNaN(Number(word)));
      if (isName || placeOf([name.toLowerCase(), ...value], said) >= 0) return { [name]: given };
      bare ??= { [name]: given };
    }
  }
  return wrongAnswer === undefined ? bare : null;
}
