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

/** Lets a tap read all messages. */
export function tapped(tap: MessageTap): Observer {
  return {
    sent: (to, message, envelope) => tap.sent(to, message, envelope),
    delivered: (from, message, envelope) => tap.delivered(from, message, envelope),
  };
}

/** Lets a tap read what clients send. @param servers how many hosts come before the clients */
export function tappedAtClients(tap: MessageTap, servers: number): Observer {
  return {
    sent(_to, message, envelope) {
      if (envelope.node >= servers) tap.clientSent?.(message, envelope);
    },
  };
}
