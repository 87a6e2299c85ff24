/** Adds the facts that the built-in servers state to notes that a test has written by hand. */
import type { Observation } from '../../../core/ports.ts';
import { causeWithId } from '../../../core/text/causes.ts';
import { describeHttp } from '../../../core/text/shapes.ts';
import type { Protocol } from '../wire/protocol.ts';
import { plainAnswer } from '../wire/protocol.ts';
import { describeResult, describeStatement } from './postgres/facts.ts';
import { describeAnswer, describeCommand } from './redis/tracing/facts.ts';

type Note = { readonly kind: string; readonly [field: string]: unknown };
type Describer = Pick<Protocol, 'describe' | 'describeResult' | 'describeAnswer'>;

const describers: { readonly [protocol: string]: Describer } = {
  postgres: { describe: describeStatement, describeResult },
  redis: { describe: describeCommand, describeAnswer },
};

const parsedOf = (text: string, values: readonly string[]) => ({
  text,
  values,
  words: text.split(' '),
  isWrite: false,
});

export function factsOf(protocol: string, text: string, values: readonly string[] = []) {
  return describers[protocol]?.describe(parsedOf(text, values)).facts ?? describeHttp(text);
}

/** @returns a function for the notes of one run, in their order */
export function statingFacts(): (note: Observation) => Observation {
  const taken = new Map<unknown, { readonly describer: Describer | undefined; readonly parsed: object }>();
  return (observation) => {
    const note = observation as Note;
    if (note.kind === 'requestTaken') {
      const [protocol, text, values] = [
        note['protocol'] as string,
        note['text'] as string,
        note['values'] as string[],
      ];
      taken.set(note['request'], { describer: describers[protocol], parsed: parsedOf(text, values) });
      return {
        ...note,
        facts: factsOf(protocol, text, values),
        causedBy: causeWithId(note['cause'] as string),
      };
    }
    const { describer, parsed } = taken.get(note['request']) ?? {};
    if (describer === undefined) return observation;
    if (note.kind === 'statementRan')
      return { ...note, facts: describer.describeResult?.(parsed, note['done'] as string, undefined) };
    if (note.kind !== 'requestAnswered') return observation;
    const text = (note['text'] as string | undefined) ?? '';
    return { ...note, facts: describer.describeAnswer?.(parsed, text) ?? plainAnswer(text) };
  };
}
