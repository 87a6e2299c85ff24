/**
 * Notes and stored data name a cause by an id: `call 12`, `check NAME`, `timer 3.1.4`, `boot 3.1`, or the id
 * of a request. Only this file knows that spelling.
 */
import type { Cause } from '../observe-requests.ts';

export function idOfCause(cause: Cause): string {
  switch (cause.kind) {
    case 'request':
      return cause.id;
    case 'check':
      return `check ${cause.name}`;
    case 'boot':
      return cause.boot === 0 ? `boot ${cause.host}` : `boot ${cause.host}.${cause.boot}`;
    default:
      return `${cause.kind} ${cause.id}`;
  }
}

export function causeWithId(id: string): Cause {
  const space = id.indexOf(' ');
  const rest = id.slice(space + 1);
  switch (space < 0 ? '' : id.slice(0, space)) {
    case 'call':
      return { kind: 'call', id: Number(rest) };
    case 'check':
      return { kind: 'check', name: rest };
    case 'timer':
      return { kind: 'timer', id: rest };
    case 'boot': {
      const [host, boot = 0] = rest.split('.');
      return { kind: 'boot', host: Number(host), boot: Number(boot) };
    }
    default:
      return { kind: 'request', id };
  }
}

export function idOfCall(id: number): string {
  return idOfCause({ kind: 'call', id });
}

export function idOfCheck(name: string): string {
  return idOfCause({ kind: 'check', name });
}

/** Whether the id names a program's own start or loop. */
export function isBoot(id: string): boolean {
  return causeWithId(id).kind === 'boot';
}
