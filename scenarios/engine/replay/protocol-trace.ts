/**
 * The lines of `replay --trace` for synchronous processes: also each message that leaves, and each
 * observation.
 */
import type { Observation } from '../../../core/observe.ts';
import type { Codec } from '../../../core/ports.ts';
import { plainCodec } from '../../../sim/digest.ts';
import type { SentMessage } from '../../../sim/observer.ts';
import { TraceLines } from './trace-lines.ts';

/** The event of each of these observations has a line that says the same. */
const shownByEvent = new Set([
  'started',
  'fsynced',
  'folderSynced',
  'faultStarted',
  'faultEnded',
  'healed',
  'pauseBegan',
  'pauseEnded',
]);

export class ProtocolTrace extends TraceLines {
  readonly #codec: Codec;

  constructor(codec: Codec = plainCodec) {
    super();
    this.#codec = codec;
  }

  override observed(observation: Observation, host: number): void {
    const { kind, ...fields } = observation;
    if (kind === 'printed') return super.observed(observation, host);
    if (shownByEvent.has(kind)) return;
    const text = Object.keys(fields).length === 0 ? kind : `${kind} ${plainCodec.describe?.(fields)}`;
    this.details.push({ kind: 'observed', text, host });
  }

  sent({ from, to, number, copies, message }: SentMessage): void {
    const text = `${from}>${to} #${number} ${this.#codec.describe?.(message) ?? ''}`;
    this.details.push({ kind: copies === 0 ? 'lost' : 'sent', text, host: from });
  }
}
