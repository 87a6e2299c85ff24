/** The connections of `fetch`. They are not those of `node:http`, and are kept as undici keeps them. */
import type * as Http from 'node:http';
import type { Agent, AgentOptions, ClientRequest, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';

/** The silence after which TCP probes the server. */
const PROBE_AFTER_MS = 60_000;
/** How long an idle connection is kept if the server does not say, and at most. */
const IDLE_MS = 4_000;
const IDLE_MAX_MS = 600_000;
/** An idle connection is closed this much earlier than the server would close it. */
const MARGIN_MS = 2_000;

type UsedSocket = Socket & { readonly _httpMessage?: ClientRequest & { readonly res?: IncomingMessage } };

const agents = new WeakMap<object, Agent>();

export function agentOf(http: typeof Http): Agent {
  let agent = agents.get(http);
  if (agent === undefined) {
    const { options } = http.globalAgent as Agent & { readonly options: AgentOptions };
    agent = Object.assign(new http.Agent({ ...options, keepAliveMsecs: PROBE_AFTER_MS }), {
      keepSocketAlive,
    });
    agents.set(http, agent);
  }
  return agent;
}

/** The agent calls it when a request has ended, and closes the socket at its timeout. */
function keepSocketAlive(socket: UsedSocket): boolean {
  const [, seconds] = /timeout=(\d+)/.exec(String(socket._httpMessage?.res?.headers['keep-alive'])) ?? [];
  const idleMs = seconds === undefined ? IDLE_MS : Math.min(Number(seconds) * 1_000 - MARGIN_MS, IDLE_MAX_MS);
  if (idleMs <= 0) return false;
  socket.setTimeout(idleMs).unref();
  return true;
}
