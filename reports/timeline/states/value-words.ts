/** States, messages and their differences in few characters: `log [e1, e2, e3] → [e1]`. */
import { ellipsized } from '../../../core/text/cut-apart.ts';
import { isRecord } from '../../../core/text/plain-data.ts';
import { counted } from '../../words/figures.ts';
import { sharedEnds, isLoss, type Difference } from './differences.ts';

/** The characters for one value. It takes more if its last item or its first field needs them. */
const valueRoom = 70;
/** A list that is no longer than this is shown whole, with the items that have not changed. */
const shortList = 32;
const differencesMax = 8;

export function valueWords(value: unknown, room = valueRoom): string {
  if (Array.isArray(value)) return `[${itemWords(value, room).join(', ')}]`;
  if (isRecord(value)) return `{${fieldWords(value, room)}}`;
  if (typeof value !== 'string') return String(value);
  const isWord = /^[^\s,[\]{}]+$/.test(value) || /^\(.*\)$/.test(value);
  return ellipsized(isWord ? value : JSON.stringify(value), Math.max(Math.floor(room), shortList));
}

/** `view 3, log [e1]`. If the room does not suffice, the longest fields go: `log …`. */
export function fieldWords(fields: object, room: number): string {
  const all = Object.entries(fields).map(([name, value]) => ({
    text: `${name} ${valueWords(value, room / 2)}`,
    short: `${name} ${Array.isArray(value) ? `[${counted(value.length, 'item')}]` : '…'}`,
  }));
  let left = room;
  const fitting = all
    .toSorted((a, b) => a.text.length - b.text.length)
    .filter(({ text }, i) => (left -= text.length) >= 0 || i === 0);
  const cut = all.filter((one) => !fitting.includes(one));
  const rest = cut.length > 2 ? [`…${cut.length} more`] : cut.map(({ short }) => short);
  return [...all.filter((one) => fitting.includes(one)).map(({ text }) => text), ...rest].join(', ');
}

/** The last items that fit, because a log changes at its end. */
function itemWords(items: readonly unknown[], room: number): string[] {
  const shown: string[] = [];
  let left = room;
  for (let i = items.length - 1; i >= 0; i -= 1) {
    const text = valueWords(items[i], room);
    left -= text.length + 2;
    if (left < 0 && shown.length > 0) return [`…${items.length - shown.length} more`, ...shown];
    shown.unshift(text);
  }
  return shown;
}

/** If there are too many, the losses stay. */
export function differenceWords(differences: readonly Difference[], most = differencesMax): string {
  const first = differences.toSorted((a, b) => Number(isLoss(b)) - Number(isLoss(a))).slice(0, most);
  const more = differences.length - first.length;
  const kept = new Set(first);
  const shown = differences.filter((one) => kept.has(one)).map(oneDifference);
  return [...shown, ...(more > 0 ? [`and ${more} more`] : [])].join(', ');
}

function oneDifference({ path, before, after }: Difference): string {
  if (typeof before === 'string' && typeof after === 'string')
    return `${pathWords(path)} ${textWords(before, after)}`;
  if (Array.isArray(before) && Array.isArray(after)) return `${pathWords(path)} ${listWords(before, after)}`;
  const side = (value: unknown): string => (value === undefined ? '(none)' : valueWords(value));
  return `${pathWords(path)} ${side(before)} → ${side(after)}`;
}

/** `peers.n1.match[2]` */
function pathWords([field, ...keys]: Difference['path']): string {
  return `${field}${keys.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`)).join('')}`;
}

/** Long texts show where they begin to differ. */
function textWords(before: string, after: string): string {
  const { head } = sharedEnds([...before], [...after]);
  const side = (text: string): string =>
    valueWords(head > shortList ? `…${[...text].slice(head - shortList / 2).join('')}` : text);
  return `${side(before)} → ${side(after)}`;
}

/** Long lists show only where they differ: `[…14 same, e15] → […14 same]`. */
function listWords(before: readonly unknown[], after: readonly unknown[]): string {
  const whole = [before, after].map((list) => valueWords(list));
  if (whole.every((text) => text.length <= shortList)) return whole.join(' → ');
  const { head, tail } = sharedEnds(before, after);
  const same = (count: number): string[] => (count === 0 ? [] : [`…${count} same`]);
  const side = (list: readonly unknown[]): string[] => [
    ...same(head),
    ...itemWords(list.slice(head, list.length - tail), 2 * valueRoom),
    ...same(tail),
  ];
  return `[${side(before).join(', ')}] → [${side(after).join(', ')}]`;
}
