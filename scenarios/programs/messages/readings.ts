/**
 * Reads messages as those of one Raft group. While their addresses may stand for several groups, it also
 * reads those of each address alone, because what they prove there holds in either case.
 */
import type { ReadingApart } from '../../../core/observe-messages.ts';
import { Addresses } from './addresses.ts';
import type { Address } from './decoded.ts';
import { Numbering } from './numbering.ts';
import type { PaperForm } from './paper-form.ts';
import { Transcript, type Sending, type Transcribed } from './transcript.ts';
import type { Unreadable } from './unreadable.ts';

export class Readings {
  readonly #addresses = new Addresses();
  readonly #newTranscript: () => Transcript;
  readonly #together: Transcript;
  readonly #apart = new Map<string, Transcript>();

  constructor(nameOf: (host: number) => string, unreadable: Unreadable) {
    // A transcript that begins in the middle of a run could not learn how entries are numbered.
    const numbering = new Numbering();
    this.#newTranscript = () => new Transcript(nameOf, numbering, unreadable);
    this.#together = this.#newTranscript();
  }

  /** Null if the message says nothing about its sender. */
  sent(sending: Sending, form: PaperForm, address: Address): (Transcribed & { apart?: ReadingApart }) | null {
    const place = this.#addresses.add(address, sending, form);
    const together = this.#together.sent(sending, form);
    if (!this.#addresses.mayBeOfSeveralGroups) {
      this.#apart.clear();
      return together;
    }
    const group = form.group === null ? place : `${form.group} at ${place}`;
    const transcript = this.#apart.getOrInsertComputed(place, this.#newTranscript);
    // The receiver may have got entries earlier, or at another address.
    transcript.sentUnknown(sending.to);
    const alone = transcript.sent(sending, { ...form, group });
    const message = together?.message ?? (alone && { ...alone.message, group: form.group });
    if (message === null) return null;
    return {
      message,
      shows: together?.shows ?? [],
      doubt: together?.doubt ?? null,
      breach: alone?.breach?.rule === together?.breach?.rule ? (alone?.breach ?? null) : null,
      fall: alone?.fall ?? null,
      apart: {
        message: alone?.message ?? { ...message, group },
        shows: alone?.shows ?? [],
        doubt: alone?.doubt ?? null,
        mayNamePeers: !this.#addresses.hasSharedLink,
      },
      read(boot) {
        together?.read(boot);
        alone?.read(boot);
      },
    };
  }

  sentUnknown(to: number): void {
    this.#together.sentUnknown(to);
  }
}
