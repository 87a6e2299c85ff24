/** The simulated operating system, as Node's library asks for it. A binding is made when a module first needs it, because each boot of a program has its own. */
import { uvBinding } from '../linux/errors.ts';
import { lookupHints, osConstants } from '../linux/numbers.ts';
import type { Machine } from '../machine.ts';
import { makeProcessWrap, makeSpawnSync } from '../processes/binding.ts';
import { makeCryptoJobs } from './crypto-jobs.ts';
import { makeUdp } from './datagrams.ts';
import { surroundingsOf } from './handle.ts';
import { makeFileBindings } from './files/binding.ts';
import type { FileBindings } from './files/binding.ts';
import { constants } from './files/constants.ts';
import { makeHttpParser } from './http-parser.ts';
import { makeHttp2 } from './http2/binding.ts';
import { makeStreamPipe } from './http2/stream-pipe.ts';
import { internals } from './internals.ts';
import type { Binding } from './internals.ts';
import { makeJsStream } from './js-stream.ts';
import { makeSecureContext } from './secure-context.ts';
import { makeNameQueries } from './name-queries.ts';
import { makePerformance } from './performance.ts';
import { baseOf, completed } from './refusals.ts';
import { makePipe, makeTcp } from './sockets.ts';
import { makeTimerBinding } from './timers.ts';
import type { InnerTimers } from './timers.ts';
import { makeTlsWrap } from './tls.ts';

/**
 * @param require the program's instance of Node's modules
 * @returns the `internalBinding` of one program. It refuses what is neither simulated nor harmless (`refusals.ts`)
 */
export function makeBindings(machine: Machine, require: (id: string) => unknown): (name: string) => Binding {
  const { internalBinding: real } = internals();
  const stream_wrap = { streamBaseState: new Int32Array(8) };
  const around = surroundingsOf(machine, stream_wrap.streamBaseState);
  let files: FileBindings | undefined;
  const filesOf = (): FileBindings => (files ??= makeFileBindings(machine, around, real('fs')));
  const simulated: { readonly [name: string]: () => Binding } = {
    timers: () => makeTimerBinding(machine, () => require('internal/timers') as InnerTimers),
    performance: () => makePerformance(machine, real('performance')),
    stream_wrap: () => stream_wrap,
    cares_wrap: () => ({ ...makeNameQueries(around), ...lookupHints }),
    udp_wrap: () => makeUdp(around, real('udp_wrap')),
    tcp_wrap: () => makeTcp(around),
    pipe_wrap: () =>
      makePipe(
        around,
        real('pipe_wrap'),
        () => filesOf().sockets,
        () => bind('tcp_wrap'),
      ),
    process_wrap: () => makeProcessWrap(around, (fd) => filesOf().share(fd)),
    spawn_sync: () => makeSpawnSync(around, (fd) => filesOf().share(fd)),
    js_stream: () => makeJsStream(around),
    tls_wrap: () => makeTlsWrap(around),
    crypto: () => ({ ...makeSecureContext(real('crypto')), ...makeCryptoJobs(machine, real('crypto')) }),
    fs: () => filesOf().fs,
    fs_dir: () => filesOf().fs_dir,
    fs_event_wrap: () => filesOf().fs_event_wrap,
    constants: () => ({
      ...real('constants'),
      os: osConstants,
      fs: Object.freeze({ __proto__: null, ...constants }),
    }),
    uv: uvBinding,
    http_parser: () => makeHttpParser(machine, real('http_parser')),
    http2: () => makeHttp2(around, real('http2')),
    stream_pipe: () => makeStreamPipe(around),
  };
  const made = new Map<string, Binding>();
  const bind = (name: string): Binding => {
    let binding = made.get(name);
    if (binding === undefined) {
      binding = Object.hasOwn(simulated, name) ? completed(name, simulated[name]!()) : baseOf(name);
      made.set(name, binding);
    }
    return binding;
  };
  return bind;
}
