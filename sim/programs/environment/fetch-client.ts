/**
 * The classes of `node:http` with which all programs of a thread send the requests of `fetch`. As on Node,
 * what a program changes in its `node:http` does not reach them. Classes of each program's own would keep
 * the engine's caches cold. All state is in the program's agent, its sockets and its parsers.
 */
import type * as Http from 'node:http';
import { instantiateLibrary } from '../engine/library-instance.ts';
import { processOnLinux } from '../engine/linux-branches.ts';
import { getOptionValue } from '../engine/options.ts';
import { privateIds } from '../engine/private-modules.ts';
import { makeHttpParser } from '../node/http/parser.ts';
import { currentGuest } from '../program/current.ts';
import type { Guest } from '../program/guest.ts';
import { perBoot } from '../program/per-boot.ts';
import { defaultNode } from '../program/seen-node.ts';

type Classes = Pick<typeof Http, 'ClientRequest' | 'IncomingMessage'> & { readonly HTTPParser: unknown };

let classes: Classes | undefined;

export function fetchClasses(): Classes {
  return (classes ??= makeClasses());
}

const guest = (): Guest => currentGuest()!;

function makeClasses(): Classes {
  // These modules are loaded, but a request that has an agent uses none of their state.
  const unused = ['net', privateIds.httpAgent, privateIds.timers];
  const require = instantiateLibrary({
    major: defaultNode.major,
    bindings: (real) => ({ http_parser: () => makeHttpParser(guest, real('http_parser')) }),
    replaced: {
      ...Object.fromEntries(unused.map((id) => [id, (ofThread: () => object) => ofThread()])),
      [privateIds.freeList]: () => Parsers,
      [privateIds.options]: (ofThread) => ({ ...ofThread(), getOptionValue }),
      timers: () => ({
        setImmediate: (...args: [() => void]) =>
          guest()
            .builtin('timers')
            .setImmediate(...args),
      }),
      // Node reports no `fetch` as a request of `node:http`.
      [privateIds.observers]: () => ({ hasObserver: () => false }),
      diagnostics_channel: () => ({ channel: () => ({ hasSubscribers: false }) }),
    },
    wallMs: () => guest().wallMs(),
    processIn: () => processOnLinux,
    onLoaded() {},
  });
  const { ClientRequest } = require(privateIds.httpClient) as Classes;
  const { IncomingMessage } = require(privateIds.httpIncoming) as Classes;
  const { HTTPParser } = require(privateIds.httpCommon) as Classes;
  return { ClientRequest, IncomingMessage, HTTPParser };
}

const idleParsersOf = perBoot((): object[] => []);

/** Stands in for Node's pool. A parser is closed with the boot that made it, so it serves no other. */
class Parsers {
  readonly #make: () => object;
  readonly #homes = new WeakMap<object, object[]>();

  constructor(_name: string, _max: number, make: () => object) {
    this.#make = make;
  }
  alloc(): object {
    const idle = idleParsersOf(guest());
    const parser = idle.pop() ?? this.#make();
    this.#homes.set(parser, idle);
    return parser;
  }
  free(parser: object): boolean {
    this.#homes.get(parser)!.push(parser);
    return true;
  }
}
