/**
 * The events of Jepsen's nemesis, the process that injects faults. They never affect a verdict, so nothing in
 * them is an error, and their values are kept as text.
 */
import type { HistoryFault } from '../history-fault.ts';
import type { TextPlace } from './history-error.ts';
import type { SaidEvent } from './history-event.ts';
import { withoutColon } from './meaning.ts';

/** The greatest number of characters that are kept of a name or a value. */
const textMax = 200;
/** If there are more faults, the older half is forgotten. A stream may never end. */
const faultsMax = 100_000;

/** @param f and `value` as the file has them */
export function nemesisEvent(f: string, value: string, us: number, place: TextPlace): SaidEvent {
  return {
    type: 'info',
    process: 'nemesis',
    isOfNemesis: true,
    isRecordedTwice: true,
    f: withoutColon(f.replaceAll('"', '')),
    value: value === 'nil' || value === 'null' ? '' : value,
    us: Number.isFinite(us) ? us : undefined,
    place,
  };
}

export class FaultList {
  readonly faults: HistoryFault[] = [];
  /** Whether the event with the result of the last fault is still to come. */
  #isOpen = false;

  /** @param after the number of the clients' events so far */
  add({ f, value, us, isRecordedTwice = false }: SaidEvent, after: number): void {
    const name = shortened(f === '' ? 'fault' : f);
    const detail = shortened(typeof value === 'string' ? value : (JSON.stringify(value) ?? ''));
    const last = this.faults.at(-1);
    if (this.#isOpen && last?.name === name) {
      this.faults[this.faults.length - 1] = { ...last, detail: detail === '' ? last.detail : detail };
      this.#isOpen = false;
      return;
    }
    if (this.faults.length === faultsMax) this.faults.splice(0, faultsMax / 2);
    this.faults.push({ name, detail, after, ...(us !== undefined && { us }) });
    this.#isOpen = isRecordedTwice;
  }
}

function shortened(text: string): string {
  const line = text
    .slice(0, 2 * textMax)
    .replace(/\s+/g, ' ')
    .trim();
  return line.length > textMax ? `${line.slice(0, textMax)}…` : line;
}
