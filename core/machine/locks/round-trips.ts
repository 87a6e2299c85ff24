/** The round trips that each session has reported with its renewals. Adaptive leases follow them. */
import type { ByteReader, ByteWriter } from '../../bytes.ts';
import { mixInteger } from '../digest.ts';
import type { Steps } from '../../slices.ts';
import { writeEach } from '../sections.ts';
import type { RoundTrips } from './adaptive-lease.ts';

export class SessionRoundTrips {
  readonly #bySession = new Map<number, RoundTrips>();
  digest = 0;

  of(session: number): RoundTrips | undefined {
    return this.#bySession.get(session);
  }

  set(session: number, trips: RoundTrips): void {
    const before = this.#bySession.get(session);
    if (before !== undefined) this.digest ^= hashOf(session, before);
    this.digest ^= hashOf(session, trips);
    this.#bySession.set(session, trips);
  }

  forget(session: number): void {
    const before = this.#bySession.get(session);
    if (before === undefined) return;
    this.digest ^= hashOf(session, before);
    this.#bySession.delete(session);
  }

  /** Writes the whole state, by session. */
  save(writer: ByteWriter): Steps {
    const ascending = [...this.#bySession].sort(([a], [b]) => a - b);
    return writeEach(writer, ascending, ([session, { s8, v4 }]) => {
      writer.u53(session);
      writer.u53(s8);
      writer.u53(v4);
    });
  }

  restore(reader: ByteReader): void {
    for (let left = reader.u32(); left > 0; left -= 1) {
      this.set(reader.u53(), { s8: reader.u53(), v4: reader.u53() });
    }
  }
}

function hashOf(session: number, { s8, v4 }: RoundTrips): number {
  return mixInteger(mixInteger(mixInteger(0x74726970, session), s8), v4);
}
