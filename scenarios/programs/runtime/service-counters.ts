/** Every run of services keeps these counters, so that "Passed" hides no failed calls and no crashes. */
import type { ObservationOf } from '../../../core/observe.ts';
import type { Count, Counter } from '../../../properties/counters.ts';
import { functionOf } from '../../../properties/programs/services/calls.ts';
import { serviceAt } from '../../../properties/programs/services/service-at.ts';
import type { ServiceFacts } from '../../../sim/faults/faults.ts';

/** A call that is younger when its run ends may just be on its way. In a short run, half of its length. */
const HANGS_US = 10_000_000;

/**
 * @param services undefined: the system runs no programs
 * @param holdsLastCall `atomicCalls()` stops its last call between two requests, so that one does not hang
 */
export function serviceCounters(
  services: readonly ServiceFacts[] | undefined,
  count: Count,
  holdsLastCall: boolean,
): readonly Counter[] {
  return services === undefined
    ? []
    : [
        callCounter(count, holdsLastCall),
        crashCounter(services, count),
        mishapCounter(services, count),
        stubCounter(count),
      ];
}

/**
 * Section `calls`: `ok pay`, `fail pay`, `info pay`, and `open pay` for calls that hang at the end. Section
 * `failed-without-faults`: `fail pay` and `info pay` for those that ended before the first fault of the run.
 */
function callCounter(count: Count, holdsLastCall: boolean): Counter {
  let lastId = -1;
  // A trial of `atomicCalls()` delays requests on purpose, which disturbs calls as a fault does.
  let isDisturbed = holdsLastCall;
  const open = new Map<number, { readonly name: string; readonly node: number; readonly at: number }>();
  const forget = (_: unknown, { node }: { readonly node: number }): void => {
    for (const [id, call] of open) if (call.node === node) open.set(id, { ...call, at: Infinity });
  };
  return {
    on: {
      invoked({ id, op }, { node, at }) {
        // The summary counts the trials of `atomicCalls()` apart. The others reach no program.
        if (['$resend', '$edit', '$mail', '$login', '$prepare'].some((mark) => mark in Object(op))) return;
        open.set(id, { name: functionOf(op), node, at });
        lastId = id;
      },
      completed({ id, outcome }) {
        const call = open.get(id);
        open.delete(id);
        if (call === undefined) return;
        count('calls', `${outcome} ${call.name}`);
        if (outcome !== 'ok' && !isDisturbed) count('failed-without-faults', `${outcome} ${call.name}`);
      },
      faultStarted: () => (isDisturbed = true),
      stubFailed: () => (isDisturbed = true),
      crashed: forget,
      threw: forget,
    },
    end(nowUs, isViolated) {
      if (isViolated) return;
      if (holdsLastCall) open.delete(lastId);
      const sinceUs = nowUs - Math.min(HANGS_US, nowUs / 2);
      for (const { name, at } of open.values()) if (at <= sinceUs) count('calls', `open ${name}`);
    },
  };
}

/** Section `crashes`: `shop died of TypeError at shop.ts:14`, where a restart followed. */
function crashCounter(services: readonly ServiceFacts[], count: Count): Counter {
  const died = (node: number, { name, place }: ObservationOf<'workerDied'>['error']): void => {
    const service = serviceAt(services, node)?.name;
    count('crashes', `${service} died of ${name}${place === '' ? '' : ` at ${place}`}`);
  };
  return {
    on: {
      exited: ({ error, restarts }, { node }) =>
        error !== undefined && restarts === true && died(node, error),
      workerDied: ({ error }, { node }) => died(node, error),
    },
  };
}

/** Go's HTTP server prints this when it has recovered from a panic of a handler. */
const PANIC_IN_HANDLER = /http2?: panic serving \S+ (.*)/;

/** Section `mishaps`: failures after which a program went on, and which may still be bugs. */
function mishapCounter(services: readonly ServiceFacts[], count: Count): Counter {
  return {
    on: {
      exited({ how, restarts }, { node }) {
        const { name, joins } = serviceAt(services, node) ?? {};
        if (how === 'exit' && restarts === true && joins === true)
          count('mishaps', `${name} exited while it joined its peers, and was started again`);
      },
      printed({ text }, { node }) {
        const panic = text.includes('panic serving') ? PANIC_IN_HANDLER.exec(text)?.[1] : undefined;
        if (panic === undefined) return;
        const name = serviceAt(services, node)?.name;
        count(
          'mishaps',
          `${name} recovered from a panic in an HTTP handler: ${panic.replaceAll(/\d+/g, 'N')}`,
        );
      },
    },
  };
}

/** Section `stub-faults`: stubs fail by themselves, so no plan has these faults. */
function stubCounter(count: Count): Counter {
  return { on: { stubFailed: ({ how }) => count('stub-faults', `stub-${how}`) } };
}
