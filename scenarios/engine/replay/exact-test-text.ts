/**
 * The text of a test that runs a shrunk run: its faults and operations as code that people read and change.
 */
import type { ExactRun } from '../author/exactly.ts';
import type { ScenarioRef } from '../project/scenario-ref.ts';
import { secretsInField } from '../secrets/mask.ts';
import { expressionOf } from '../secrets/references.ts';
import { finderFor } from '../secrets/stored.ts';
import { literal, scenarioImport } from './vitest-text.ts';

/** A run that shows a violation with several of these seeds. */
export interface ExactTest {
  readonly run: ExactRun;
  readonly seeds: number;
  /** Other than 1 if only few random choices show the violation. */
  readonly first: number;
}

/** The text of the test says these things beside the run. */
export interface TestAbout {
  readonly property: string;
  /** The rule that must hold, as a sentence. */
  readonly rule: string;
  /** The message says what happened instead. */
  readonly message: string;
  /** `3 of 41 faults, 4 of 2,180 operations, 3 of 5 servers` */
  readonly share: string;
}

/** Writes the text of a field as code. */
type TextCode = (text: string, field: string) => string;

const width = 110;

export function exactTestText(ref: ScenarioRef, test: ExactTest, about: TestAbout, folder: string): string {
  const finder = finderFor(test.run);
  let hasSecrets = false;
  const textCode: TextCode = (text, field) => {
    const found = finder === null ? [] : secretsInField(finder, field, text);
    hasSecrets ||= found.length > 0;
    return expressionOf(text, found, folder, literal);
  };
  const fields = Object.entries(test.run).map(
    ([name, value]) => `      ${name}: ${code(value, 6, name, textCode)},`,
  );
  const needed = hasSecrets ? ['exactly', 'secretValue'] : ['exactly'];
  const { imports, expression } = scenarioImport(ref, folder, ...needed);
  const first = test.first === 1 ? '' : `, first: ${test.first}`;
  return [
    ...imports,
    '',
    // Messages of users may lack a full stop.
    ...commentLines(`${about.message.replace(/[^.!?]$/, '$&.')} It needs ${about.share}.`),
    `test(${literal(titleOf(about))}, () =>`,
    '  expectHolds(',
    `    exactly(${expression}, {`,
    ...fields,
    '    }),',
    `    { seeds: ${test.seeds}${first} },`,
    '  ));',
    '',
  ].join('\n');
}

/** `vote-once: a server votes for at most one candidate in a term, even if it restarts in between` */
function titleOf({ property, rule }: TestAbout): string {
  const sentence = rule.replace(/\.$/, '').replace(/^[A-Z](?=[a-z]* )/, (letter) => letter.toLowerCase());
  return sentence === '' ? property : `${property}: ${sentence}`;
}

function commentLines(text: string): string[] {
  const lines: string[] = [];
  let line = '//';
  for (const word of text.split(/\s+/)) {
    if (line.length + word.length >= width) {
      lines.push(line);
      line = '//';
    }
    line += ` ${word}`;
  }
  return [...lines, line];
}

/** Plain data as source text, on one line where it fits and holds no list of entries. */
function code(value: unknown, indent: number, field: string, textCode: TextCode): string {
  if (typeof value === 'string') return textCode(value, field);
  if (typeof value === 'number') return grouped(value);
  if (typeof value !== 'object' || value === null) return String(value);
  const isList = Array.isArray(value);
  const [open, close] = isList ? ['[', ']'] : ['{ ', ' }'];
  const parts = (inner: number): string[] =>
    isList
      ? value.map((one) => code(one, inner, field, textCode))
      : Object.entries(value).map(([name, one]) => `${nameOf(name)}: ${code(one, inner, name, textCode)}`);
  const inline = parts(0);
  if (inline.length === 0) return isList ? '[]' : '{}';
  const line = `${open}${inline.join(', ')}${close}`;
  const holdsEntries = isList && value.some((one) => typeof one === 'object' && one !== null);
  if (!holdsEntries && !line.includes('\n') && indent + line.length < width) return line;
  const pad = ' '.repeat(indent + 2);
  const lines = parts(indent + 2).map((part) => `${pad}${part},`);
  return [open.trim(), ...lines, `${' '.repeat(indent)}${close.trim()}`].join('\n');
}

function nameOf(name: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(name) ? name : literal(name);
}

/** 12_000.5 */
function grouped(value: number): string {
  const [whole = '', ...fraction] = String(value).split('.');
  return /^-?\d+$/.test(whole)
    ? [whole.replaceAll(/(?<=\d)(?=(\d{3})+$)/g, '_'), ...fraction].join('.')
    : String(value);
}
