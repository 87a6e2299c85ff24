/**
 * `node:diagnostics_channel`. Its channels are shared by the whole thread, so each program gets its own.
 * Otherwise hosts could communicate through them.
 */
import type { Channel, ChannelListener } from 'node:diagnostics_channel';
import real from 'node:diagnostics_channel';

type Name = string | symbol;

const phases = ['start', 'end', 'asyncStart', 'asyncEnd', 'error'] as const;

export function makeDiagnosticsChannel(): object {
  const channels = new Map<Name, Channel>();
  const channel = (name: Name): Channel => {
    let known = channels.get(name);
    if (known === undefined) {
      // The channel's real name is a symbol, so that no other code can find it. Listeners get the name that
      // they know.
      known = Object.assign(real.channel(Symbol(String(name))), { name });
      channels.set(name, known);
    }
    return known;
  };
  const channelsOf = (name: unknown): never =>
    (typeof name === 'string'
      ? Object.fromEntries(phases.map((one) => [one, channel(`tracing:${name}:${one}`)]))
      : name) as never;
  const { boundedChannel } = real as { readonly boundedChannel?: (channels: never) => unknown };
  return {
    ...real,
    channel,
    tracingChannel: (name: unknown) => real.tracingChannel(channelsOf(name)),
    ...(boundedChannel && { boundedChannel: (name: unknown) => boundedChannel(channelsOf(name)) }),
    hasSubscribers: (name: Name) => channels.get(name)?.hasSubscribers ?? false,
    subscribe: (name: Name, listener: ChannelListener) => channel(name).subscribe(listener),
    unsubscribe: (name: Name, listener: ChannelListener) => channel(name).unsubscribe(listener),
  };
}
