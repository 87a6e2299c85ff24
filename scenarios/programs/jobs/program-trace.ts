/** The lines of `replay --trace` for programs: also their messages, calls, notes and timers. */
import { inspect } from 'node:util';
import type { KnownObservation, Observation, ObservationOf } from '../../../core/observe.ts';
import type { Codec } from '../../../core/ports.ts';
import { FINAL_CHECK_BEGAN } from '../../../core/final-check.ts';
import { protocolWords } from '../../../core/text/protocol-words.ts';
import { bySubprocess } from '../../../core/text/subprocess.ts';
import { duration } from '../../../reports/words/figures.ts';
import { formatOperation } from '../../../reports/words/observation-words.ts';
import { oneLine } from '../../../reports/words/visible-text.ts';
import type { TimerRun } from '../../../sim/programs/index.ts';
import type { DeliveredMessage, RecordedEvent, SentMessage } from '../../../sim/observer.ts';
import { TraceLines, type Detail, type TraceLine } from '../../engine/replay/trace-lines.ts';
import { TraceMessages, type TracedMessage } from './trace-messages.ts';

const VALUE_MAX = 160;
/** No code of the program runs to show a value. */
const shown = { breakLength: Infinity, customInspect: false };

export class ProgramTrace extends TraceLines {
  readonly #reader: TraceMessages;
  /** By `from>to #number`, as the texts of deliveries begin. */
  readonly #messages = new Map<string, TracedMessage>();
  readonly #calls = new Map<number, string>();
  /** The identities of the messages that have arrived. */
  readonly #arrived = new Set<string>();

  constructor(codec: Codec) {
    super();
    this.#reader = new TraceMessages(codec);
  }

  override observed(observation: Observation, host: number): void {
    const detail = this.#detailOf(observation as KnownObservation);
    if (detail === null) super.observed(observation, host);
    else this.details.push({ ...detail, host });
  }

  timerRan({ place, ownPlace, ms, repeats }: TimerRun): void {
    const when = `${repeats ? 'every' : 'after'} ${duration(Math.round(ms * 1_000))}`;
    const text = `${when}, set in ${place}${ownPlace === null ? '' : ` for ${ownPlace}`}`;
    this.details.push({ kind: 'timer', text });
  }

  sent(sent: SentMessage): void {
    const message = this.#reader.read(sent);
    const { from, to, number, copies } = sent;
    this.#messages.set(`${from}>${to} #${number}`, message);
    if (message.isAck) return;
    const fate = copies === 0 ? { kind: 'lost' } : { kind: 'sent', to };
    this.details.push({ ...fate, host: from, text: message.text });
  }

  override linesOf(event: RecordedEvent, delivered: DeliveredMessage | null): readonly TraceLine[] {
    const passedOn = (event.released ?? []).flatMap(({ from, number }) => {
      const message = this.#messages.get(`${from}>${event.host} #${number}`);
      return message === undefined ? [] : [{ kind: 'released', text: message.text }];
    });
    this.details.unshift(...passedOn);
    return super.linesOf({ ...event, ...this.#marksOf(event, delivered) }, delivered);
  }

  #detailOf(o: KnownObservation): Detail | null {
    switch (o.kind) {
      case 'recorded': {
        const text =
          o.protocol === undefined ? `${o.name} ${JSON.stringify(o.fields)}` : protocolWords(o.protocol);
        return { kind: 'note', text: bySubprocess(o.subprocess, text) };
      }
      case 'invoked':
        this.#calls.set(o.id, formatOperation(o.op));
        return { kind: 'call', text: this.#calls.get(o.id)! };
      case 'completed':
        return { kind: 'call-end', text: `${this.#calls.get(o.id)} ${formatOutcome(o)}` };
      case FINAL_CHECK_BEGAN:
        return { kind: 'check', text: `${o.name}()` };
      case 'exited':
        return { kind: 'exited', text: `with code ${o.code}` };
      case 'sigterm':
        return { kind: 'signal', text: o.signal ?? 'SIGTERM' };
      case 'graceOutlasted':
        return { kind: 'signal', text: 'SIGKILL: its grace time is over' };
      case 'deployed':
        return { kind: 'deployed', text: o.file };
      case 'crashed':
        return { kind: 'down', text: o.power ? 'lost power' : 'its program was killed' };
      default:
        return null;
    }
  }

  #marksOf({ kind, host, withheld }: RecordedEvent, delivered: DeliveredMessage | null): Partial<TraceLine> {
    if (delivered === null)
      return kind === 'timer' ? { isMinor: true, shown: { kind: 'wake-up', text: '' } } : {};
    const { isAck, identity, text } = this.#messages.get(`${delivered.from}>${host} #${delivered.number}`)!;
    const isDuplicate = identity !== null && this.#arrived.has(identity);
    if (identity !== null) this.#arrived.add(identity);
    return {
      ...(isAck && { isMinor: true }),
      shown: { kind: withheld ?? kind, text: isDuplicate ? `${text} (duplicate)` : text },
    };
  }
}

function formatOutcome({ outcome, value }: ObservationOf<'completed'>): string {
  if (outcome === 'ok') return `returned ${oneLine(inspect(value, shown), VALUE_MAX)}`;
  return outcome === 'fail' ? 'failed' : 'has an unknown outcome';
}
