/** Finds lost updates of keys, documents and files. Recorded runs tell the value of each at every use. */
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import type { LostUpdate, Step } from './lost-update.ts';
import { stepOf } from './lost-update.ts';
import { documentIn, isSame, isTime, partsOf } from './parts.ts';
import type { DataRequest } from './tasks.ts';

type DataUsed = ObservationOf<'dataUsed'>;

interface Use extends Pick<DataUsed, 'before' | 'after' | 'how' | 'fields'> {
  /** Null: it is not known for whom. */
  readonly step: Step | null;
  readonly host: number;
  readonly isTemporary: boolean;
}

/** Earlier uses of a key are forgotten. */
const USES_MAX = 64;

export class KeyUpdates {
  readonly #keys = new Map<string, Use[]>();

  /** @returns the updates that this use of a key undoes */
  used(o: DataUsed, envelope: Envelope, { task, host, text }: DataRequest): readonly LostUpdate[] {
    const name = `${envelope.node} ${o.key}`;
    const uses = this.#keys.get(name) ?? [];
    if (uses.length === 0) this.#keys.set(name, uses);
    const isFile = envelope.node === host;
    const did = o.before === o.after ? 'read' : 'changed';
    const step =
      task === null ? null : stepOf(task, o, envelope, `${did} ${o.key} for ${task.by}: ${text}`.trim());
    // While a file is written, others may have emptied it.
    const last = isFile ? uses.findLast(({ before, after }) => before !== after)?.after : null;
    const { after, how, fields, isTemporary = false } = o;
    const use = { step, host, before: last ?? o.before, after, how, fields, isTemporary };
    const lost = step === null ? [] : undone(o.key, use, step, uses, isFile);
    uses.push(use);
    if (uses.length > USES_MAX) uses.shift();
    return lost;
  }
}

/** The parts of the value that others changed after the task had read it, and that this use overwrites. */
function undone(data: string, use: Use, write: Step, uses: readonly Use[], isFile: boolean): LostUpdate[] {
  const { before, after, how, host } = use;
  if (how !== 'replaced' || before === after) return [];
  const isOwn = ({ step }: Use): boolean => step?.task.id === write.task.id;
  // A value that the task itself has written is no base for another value.
  const since = uses.findLastIndex((one) => isOwn(one) && one.how !== 'read') + 1;
  const readings = uses.slice(since).filter(isOwn);
  if (readings.length === 0) return [];
  const texts = [before, after, ...readings.map((one) => one.before)];
  const isWhole = texts.some((text) => text !== null && documentIn(text) === null);
  const [now, next] = [partsOf(before, isWhole), partsOf(after, isWhole)];
  if (now === null || next === null) return [];
  const names = new Set(
    [now, ...readings.map((one) => partsOf(one.before, isWhole))].flatMap((parts) => [
      ...(parts ?? new Map<string, string>()).keys(),
    ]),
  );
  return [...names].flatMap((part): LostUpdate[] => {
    const reading = readings.findLast((one) => covers(one, part));
    const was = reading && partsOf(reading.before, isWhole);
    if (!reading?.step || !was || !covers(use, part)) return [];
    // Several may fill a cache at the same time.
    if (use.isTemporary && reading.before === null) return [];
    const values = [was.get(part), now.get(part), next.get(part)] as const;
    if (isSame(values[0], values[1]) || isSame(values[1], values[2])) return [];
    if (isTime(values[1]) || isTime(values[2])) return [];
    const changedAt = uses.findLastIndex(
      (one) => !isSame(partsOf(one.before, isWhole)?.get(part), partsOf(one.after, isWhole)?.get(part)),
    );
    const change = uses[changedAt];
    if (!change?.step || changedAt < uses.indexOf(reading) || isOwn(change)) return [];
    // After a lost connection, some drivers send commands again, for no request.
    if (!isFile && !change.step.task.isAsked && change.host === host) return [];
    // The program knows the change. It may have got the value for this task, in the context of another one.
    const knows = (one: Use): boolean =>
      one.host === host && (one.how ?? 'read') === 'read' && covers(one, part);
    if (uses.slice(changedAt + 1).some(knows)) return [];
    const other = uses
      .slice(0, changedAt)
      .findLast(({ step, how: used }) => step?.task.id === change.step!.task.id && used === 'read');
    return [
      {
        data,
        part,
        row: {},
        read: reading.step,
        change: change.step,
        commit: null,
        otherRead: other?.step ? [other.step, partsOf(other.before, isWhole)?.get(part)] : null,
        write,
        values,
      },
    ];
  });
}

function covers({ fields }: Use, part: string): boolean {
  return fields === undefined || fields.some((field) => part === field || part.startsWith(`${field}.`));
}
