import type { Envelope } from '../core/ports.ts';
import type { Observer } from './observer.ts';

/**
 * Reads the messages of a world, and changes nothing. The envelope names the host that sends or gets the
 * message, and is reused.
 */
export interface MessageTap {
  /** Also called for a message that will be lost. */
  sent(to: number, message: unknown, envelope: Envelope): void;
  /** As `sent`, but only for the messages of clients, and also in a run that checks no other message. */
  clientSent?(message: unknown, envelope: Envelope): void;
  /** Called before the process handles the message. */
  delivered(from: number, message: unknown, envelope: Envelope): void;
}

/**
 * One observer for the taps of a run, because each further one would cost a call for each message.
 * @param ofClients reads only what clients send, whose hosts come after the `servers`
 */
export function tapped(
  first: MessageTap | undefined,
  second: MessageTap | undefined,
  ofClients: MessageTap | undefined,
  servers: number,
): Observer {
  const sent: Observer['sent'] = (to, message, envelope) => {
    if (envelope.node >= servers) ofClients?.clientSent?.(message, envelope);
    first?.sent(to, message, envelope);
    second?.sent(to, message, envelope);
  };
  if (first === undefined && second === undefined) return ofClients?.clientSent === undefined ? {} : { sent };
  return {
    sent,
    delivered(from, message, envelope) {
      first?.delivered(from, message, envelope);
      second?.delivered(from, message, envelope);
    },
  };
}
