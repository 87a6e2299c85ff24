/**
 * Decides whether the replicas of a sync engine have converged, and names the edit that shows it best if not.
 */
import { ellipsized } from '../../../core/text/cut-apart.ts';
import { hasId } from '../data/sync-notes.ts';
import type { Violation } from '../../finding.ts';
import { listed } from '../../listed.ts';
import { seconds } from '../../words.ts';
import { authorOf, fieldText, type Note } from '../notes/note.ts';
import { detailOf } from '../../finding.ts';

/** The newest process of a host, with its latest notes. */
export interface Replica {
  readonly started: Note;
  readonly isOpen?: boolean;
  readonly refusal?: Note;
  readonly state?: Note;
  /** When `state()` last returned or threw. */
  readonly lookedMs?: number;
}

export interface Edit {
  readonly id: string;
  /** The note with which it began. */
  readonly note: Note;
  /** If not, it may or may not have taken effect. */
  readonly isDone: boolean;
}

interface State {
  readonly note: Note;
  readonly json: string;
  /** The same, with the types that JSON loses. */
  readonly exact: string;
  readonly value: unknown;
}

export interface Comparison {
  readonly additions: boolean;
  readonly durable: boolean;
  /** `at the end of the run` */
  readonly when: string;
}

const VALUE_MAX = 80;

/** @returns null if they have converged, or a sentence if that cannot be told */
export function divergenceOf(
  replicas: readonly Replica[],
  edits: readonly Edit[],
  comparison: Comparison,
): Violation | string | null {
  const { additions } = comparison;
  const closed = replicas.find(({ isOpen }) => isOpen !== true);
  // If no replica opens, the user's function is the likelier reason.
  if (closed !== undefined)
    return replicas.some(({ isOpen }) => isOpen)
      ? neverOpened(closed)
      : `No replica opened: ${whyClosed(closed)}`;
  const states: State[] = [];
  for (const { started, state: note } of replicas) {
    const { json, exact = json, error = 'it never returned' } = note?.fields ?? {};
    if (note === undefined || typeof json !== 'string')
      return `state() failed on ${authorOf(started)}: ${fieldText(error)}. Let it return the replica's data.`;
    states.push({ note, json, exact: String(exact), value: JSON.parse(json) });
  }
  const wrong = additions ? states.find(({ value }) => !isListOfIds(value)) : undefined;
  if (wrong !== undefined)
    return `With additions: true, state() must return an array or a Set of ids, but it returned ${shown(wrong.value)}. If your edits overwrite or delete, remove that option.`;
  return (
    (additions ? lostOrDoubled(states, edits, comparison) : null) ?? difference(states, edits, comparison)
  );
}

/** The finished edits that a converged state of additions lacks. Their authors have crashed. */
export function vanishedFrom(state: Note | undefined, edits: readonly Edit[]): readonly Edit[] {
  const ids = new Set((JSON.parse(String(state?.fields['json'] ?? '[]')) as unknown[]).map(String));
  return edits.filter(({ id, isDone }) => isDone && !ids.has(id));
}

function neverOpened(replica: Replica): Violation {
  const { started, refusal } = replica;
  return {
    rule: 'never-opened',
    message: `The replica of ${authorOf(started)} never opened, although others did: ${whyClosed(replica)}`,
    evidence: [(refusal ?? started).evidence],
    detail: { kind: 'sync', stuck: { replica: started.evidence.node } },
  };
}

function whyClosed({ refusal }: Replica): string {
  return refusal === undefined
    ? 'open() was still waiting at the end of the run.'
    : `open() last rejected with ${fieldText(refusal.fields['error'])}.`;
}

function isListOfIds(value: unknown): boolean {
  return Array.isArray(value) && value.every((id) => typeof id === 'string' || typeof id === 'number');
}

function lostOrDoubled(
  states: readonly State[],
  edits: readonly Edit[],
  { durable, when }: Comparison,
): Violation | null {
  const lists = new Map(states.map((state) => [state, (state.value as unknown[]).map(String)]));
  for (const edit of edits) {
    const countIn = (state: State): number => lists.get(state)?.filter((id) => id === edit.id).length ?? 0;
    const holders = states.filter((state) => countIn(state) > 0);
    const lacking = states.filter((state) => countIn(state) === 0);
    const hasLivingAuthor = states.some(({ note }) => note.process === edit.note.process);
    const isOwed = edit.isDone && (durable || hasLivingAuthor);
    if (lacking.length > 0 && (isOwed || holders.length > 0)) {
      const has =
        holders.length === 0
          ? 'No replica has it.'
          : `${namesOf(holders)} ${holders.length === 1 ? 'has' : 'have'} it.`;
      const message = `${editWords(edit, states)} is missing on ${namesOf(lacking)} ${when}. ${has}`;
      if (hasLivingAuthor || holders.length > 0)
        return { rule: 'lost-edit', message, ...following(edit, lacking) };
      const author = states.filter(({ note }) => authorOf(note) === authorOf(edit.note));
      const details = [
        'The scenario states durable: true, so an edit must survive a crash once edit() has resolved.',
      ];
      return { rule: 'lost-in-crash', message, details, ...following(edit, author) };
    }
    const doubling = states.filter((state) => countIn(state) > 1);
    if (doubling.length > 0) {
      const message = `${editWords(edit, states)} was applied more than once on ${namesOf(doubling)}.`;
      return { rule: 'doubled-edit', message, ...following(edit, doubling) };
    }
  }
  return null;
}

function difference(
  states: readonly State[],
  edits: readonly Edit[],
  { when }: Comparison,
): Violation | null {
  const [first] = states;
  const other = states.find(({ exact }) => exact !== first?.exact);
  if (first === undefined || other === undefined) return null;
  const form = first.json === other.json ? 'exact' : 'json';
  const { path, values } = firstDifference(JSON.parse(first[form]), JSON.parse(other[form]), '');
  const [a, b] = values;
  const sides = [first, other].map((state, at) => `${namesOf([state])} has ${shown(values[at])}`);
  const message = `The replicas differ ${when}${path === '' ? '' : `, at ${path}`}: ${sides.join(', but ')}.`;
  const isOfOrder = Array.isArray(a) && Array.isArray(b) && sortedTexts(a) === sortedTexts(b);
  const rivals = values.flatMap((value) => edits.find(({ id }) => id === value) ?? []);
  // The replica that differs is the one with which fewer others agree.
  const alike = (one: State): number => states.filter(({ exact }) => exact === one.exact).length;
  const odd = alike(first) < alike(other) ? first : other;
  const named = editAt(path, values, edits);
  const wrong = named?.lackingSide === undefined ? odd : ([first, other][named.lackingSide] ?? odd);
  const followed = named && following(named.edit, [wrong]);
  const stuck = {
    replica: hostOf(wrong),
    ...detailOf(followed, 'sync')?.stuck,
    differing: states.map(hostOf),
  };
  return {
    rule: isOfOrder ? 'different-order' : 'different-states',
    message,
    details: isOfOrder
      ? ['Only the order differs. If it means nothing, as for the keys of a map, let state() return a Set.']
      : conflictLines(rivals),
    evidence: [first.note.evidence, other.note.evidence].sort((x, y) => x.at - y.at),
    ...followed,
    detail: { kind: 'sync', stuck },
  };
}

/**
 * The edit that the first difference names: the newest whose id only one of the two values shows, or else
 * the newest whose id is in the path.
 */
function editAt(
  path: string,
  values: readonly unknown[],
  edits: readonly Edit[],
): { readonly edit: Edit; readonly lackingSide?: number } | undefined {
  const ids = edits.map(({ id }) => id);
  const texts = values.map((value) => JSON.stringify(value) ?? '');
  const shownBy = ({ id }: Edit): readonly boolean[] => texts.map((text) => hasId(text, id, ids));
  const oneSided = edits.findLast((edit) => new Set(shownBy(edit)).size === 2);
  if (oneSided !== undefined) return { edit: oneSided, lackingSide: shownBy(oneSided).indexOf(false) };
  const edit = edits.findLast(({ id }) => hasId(path, id, ids));
  const lackingSide = values.indexOf(undefined);
  return edit && { edit, ...(lackingSide >= 0 && { lackingSide }) };
}

function hostOf({ note }: State): number {
  return note.evidence.node;
}

/** @param rivals the edits whose ids two replicas show at the same place */
function conflictLines(rivals: readonly Edit[]): string[] {
  if (rivals.length < 2) return [];
  const made = rivals.map(({ id, note }) => `${authorOf(note)} made ${id} at ${seconds(note.evidence.at)}`);
  return [
    `${listed(made)}. Either one of these edits did not arrive, or the replicas merged them differently.`,
  ];
}

/** Goes into objects, and into arrays of one length unless only their order differs. */
function firstDifference(a: unknown, b: unknown, path: string): { path: string; values: readonly unknown[] } {
  const isAlike = Array.isArray(a)
    ? Array.isArray(b) && a.length === b.length && sortedTexts(a) !== sortedTexts(b)
    : !Array.isArray(b);
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null || !isAlike)
    return { path, values: [a, b] };
  const [ofA, ofB] = [new Map(Object.entries(a)), new Map(Object.entries(b))];
  const differs = (key: string): boolean => JSON.stringify(ofA.get(key)) !== JSON.stringify(ofB.get(key));
  const key = [...ofA.keys(), ...ofB.keys()].find(differs) ?? '';
  const step = Array.isArray(a) ? `[${key}]` : `${path === '' ? '' : '.'}${key}`;
  return firstDifference(ofA.get(key), ofB.get(key), path + step);
}

function sortedTexts(values: readonly unknown[]): string {
  return JSON.stringify(values.map((one) => JSON.stringify(one)).sort());
}

/** The timeline follows the edit to one of the wrong replicas, if possible not to its author. */
function following(
  { id, note }: Edit,
  wrong: readonly State[],
): Pick<Violation, 'evidence' | 'detail' | 'about'> {
  const { node: author, at } = note.evidence;
  const hosts = wrong.map(hostOf);
  const replica = hosts.find((host) => host !== author) ?? author;
  return {
    about: { edit: id },
    evidence: [note.evidence],
    detail: { kind: 'sync', stuck: { replica, edit: { id, author, at } } },
  };
}

function editWords({ id, note }: Edit, states: readonly State[]): string {
  const hasRestarted = states.every((state) => state.note.process !== note.process);
  return `The edit ${id}, which ${authorOf(note)} made at ${seconds(note.evidence.at)}${hasRestarted ? ' before a restart' : ''},`;
}

function namesOf(states: readonly State[]): string {
  return listed(states.map(({ note }) => authorOf(note)));
}

function shown(value: unknown): string {
  return value === undefined ? 'nothing' : ellipsized(JSON.stringify(value), VALUE_MAX);
}
