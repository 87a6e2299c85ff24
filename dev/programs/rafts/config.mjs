/** The settings of one replica, from its environment. server.mjs shows a start line. */
const { env } = process;

function oneOf(name, choices, fallback) {
  const value = env[name] || fallback;
  if (value === undefined || choices.includes(value)) return value;
  throw new Error(`${name} is "${value}", but must be one of: ${choices.join(', ')}`);
}

function parsePeer(text) {
  const match = /^(\d+)@(.+):(\d+)$/.exec(text);
  if (match === null) throw new Error(`PEERS has "${text}", but needs the form 2@localhost:7102`);
  return { id: Number(match[1]), host: match[2], port: Number(match[3]) };
}

export const transport = oneOf('TRANSPORT', ['http', 'websocket', 'tcp', 'udp', 'grpc', 'redis'], 'http');
export const isEncrypted = oneOf('ENCRYPTION', ['none', 'xor'], 'none') === 'xor';
export const hasDisk = oneOf('STORAGE', ['disk', 'memory'], 'disk') === 'disk';
export const dummyHeartbeats = oneOf('HEARTBEAT', ['empty', 'dummy'], 'empty') === 'dummy';
/** A planted mistake. Without one, the replica is correct. */
export const mistake = oneOf('MISTAKE', [
  'votes-twice',
  'ignores-log',
  'counts-old-votes',
  'commits-early',
  'skips-consistency-check',
  'stale-reads',
  'stuck',
  'repeats-snapshot',
  'never-goes-back',
  'refuses-pre-votes',
]);

export const me = Number(env.ID ?? 1);
export const port = Number(env.PORT ?? 7101);
export const clientPort = Number(env.CLIENT_PORT ?? (transport === 'http' ? port : port + 1_000));

/** The other replicas by id. PEERS may name this replica too, so that all can share one list. */
export const peers = new Map(
  (env.PEERS ?? '')
    .split(',')
    .filter((text) => text !== '')
    .map(parsePeer)
    .filter((peer) => peer.id !== me)
    .map((peer) => [peer.id, peer]),
);
