/** The simulated operating system, as Node's library asks for it. */
import type { Binding } from '../engine/binding.ts';
import type { SimulatedBindings } from '../engine/library-instance.ts';
import { privateIds } from '../engine/private-modules.ts';
import { uvBinding } from '../engine/uv-errors.ts';
import { lookupHints, osConstants } from '../linux/numbers.ts';
import { makeProcessWrap, makeSpawnSync } from '../node/child-process/binding.ts';
import { makeCryptoJobs } from '../node/crypto/jobs.ts';
import { makeUdp } from '../node/dgram/datagrams.ts';
import { makeNameQueries } from '../node/dns/queries.ts';
import type { FileBindings } from '../node/fs/binding.ts';
import { makeFileBindings } from '../node/fs/binding.ts';
import { constants } from '../node/fs/constants.ts';
import { surroundingsOf } from '../node/handles/handle.ts';
import { makeHttpParser } from '../node/http/parser.ts';
import { makeHttp2 } from '../node/http2/binding.ts';
import { makeStreamPipe } from '../node/http2/stream-pipe.ts';
import { makePipe, makeTcp } from '../node/net/sockets.ts';
import { makePerformance } from '../node/performance/binding.ts';
import type { InnerTimers } from '../node/timers/timers.ts';
import { makeTimerBinding } from '../node/timers/timers.ts';
import { makeJsStream } from '../node/tls/js-stream.ts';
import { makeSecureContext } from '../node/tls/secure-context.ts';
import { makeTlsWrap } from '../node/tls/tls.ts';
import type { Guest, Library } from '../program/guest.ts';
import { makeIpcCodec } from './ipc-codec.ts';

type Find = (name: string) => Binding;

const fileConstants = Object.freeze({ __proto__: null, ...constants });

export function bindingsOf(guest: Guest, library: Library, real: Find): SimulatedBindings {
  const stream_wrap = { streamBaseState: new Int32Array(8) };
  const around = surroundingsOf(guest, stream_wrap.streamBaseState);
  let files: FileBindings | undefined;
  const filesOf = (): FileBindings => (files ??= makeFileBindings(guest, around, real('fs')));
  return {
    timers: () => makeTimerBinding(guest, () => library(privateIds.timers) as InnerTimers),
    performance: () => makePerformance(guest, real('performance')),
    stream_wrap: () => stream_wrap,
    cares_wrap: () => ({ ...makeNameQueries(around), ...lookupHints }),
    udp_wrap: () => makeUdp(around, real('udp_wrap')),
    tcp_wrap: () => makeTcp(around),
    pipe_wrap: () => makePipe(around, real('pipe_wrap'), () => filesOf().sockets),
    process_wrap: () => makeProcessWrap(around, (fd) => filesOf().share(fd)),
    ipc_serdes: () => makeIpcCodec(real('ipc_serdes')),
    spawn_sync: () => makeSpawnSync(around, (fd) => filesOf().share(fd)),
    js_stream: () => makeJsStream(around),
    tls_wrap: () => makeTlsWrap(around),
    crypto: () => ({ ...makeSecureContext(real('crypto')), ...makeCryptoJobs(guest, real('crypto')) }),
    fs: () => filesOf().fs,
    fs_dir: () => filesOf().fs_dir,
    fs_event_wrap: () => filesOf().fs_event_wrap,
    constants: () => ({ ...real('constants'), os: osConstants, fs: fileConstants }),
    uv: uvBinding,
    http_parser: () => makeHttpParser(() => guest, real('http_parser')),
    http2: () => makeHttp2(around, real('http2')),
    stream_pipe: () => makeStreamPipe(around),
  };
}
