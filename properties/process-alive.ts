/**
 * A process must not throw or hang, and must not stop for good without a reason. Only its disk can give one:
 * the disk refused it in this boot, or damage destroyed its identity. Whether a process throws depends on the
 * seed, so a throw is a violation with a repro, not an error in the use of the tool.
 */
import type { Envelope, ObservationOf } from '../core/observe.ts';
import { evidence, side } from './finding.ts';
import { checkedCount } from './checked-count.ts';
import { hostNamer } from './words.ts';
import { journalFolder, topOf } from './per-group.ts';
import type { Property, WatchContext } from './property.ts';

type Threw = ObservationOf<'threw'>;

/** The rest of a sentence, by how the process failed. `place`: empty, or ` (stock.ts:3)`. */
const did: {
  readonly [K in 'threw' | NonNullable<Threw['how']>]: (reason: string, place: string) => string;
} = {
  threw: (reason, place) => `threw${place}: ${reason}`,
  'not-synchronous': (reason, place) => `is not synchronous${place}: ${reason}.`,
  exited: (reason) => `ended itself with ${reason}.`,
  'unhandled-rejection': (reason, place) => `left a rejection unhandled${place}: ${reason}`,
  'failed-assertion': (reason, place) => `failed an assertion${place}: ${reason}`,
};

/** Checks that processes neither throw, nor hang, nor stop without a reason. */
export const processAlive: Property = {
  id: 'process-alive',
  sentence:
    'No process throws an uncaught error or runs into an infinite loop. A server of the built-in Raft may stop for good only after a disk fault.',
  family: 'run',
  assumes: [],
  needs: 'nothing',
  // A process that throws affects all groups of its host.
  acrossGroups: true,
  watch(context) {
    const checked = checkedCount(context, 'starts of processes');
    const nameOf = hostNamer(context);
    const { groups } = context;
    /**
     * The disk of a file: the host's, or, in a run with several groups, the folder of one group ('': every
     * file of the host).
     */
    const diskOf = (node: number, file: string): string =>
      groups === undefined ? `${node}/` : `${node}/${topOf(file)}`;
    /** By disk: the boot in which it last refused an operation. */
    const refusedIn = new Map<string, number>();
    const hostRefusedIn = new Map<number, number>();
    /** By host: the boot in which it last wrote to its journal. Its replay had ended by then. */
    const journaledIn = new Map<number, number>();
    const damaged = new Set<string>();
    return {
      on: {
        started() {
          checked.count += 1;
        },
        diskRefused: (o, e) => {
          // All groups of a host depend on its journal.
          refusedIn.set(diskOf(e.node, topOf(o.file) === journalFolder ? '' : o.file), e.boot);
          hostRefusedIn.set(e.node, e.boot);
        },
        journaled: (_o, e) => journaledIn.set(e.node, e.boot),
        // A refusal in any group's folder ends the replay for all groups. In a checkpoint it concerns only
        // that group.
        journalFailed: (_o, e) => {
          const isReplay = journaledIn.get(e.node) !== e.boot;
          if (isReplay && hostRefusedIn.get(e.node) === e.boot) refusedIn.set(diskOf(e.node, ''), e.boot);
        },
        damaged: (o, e) => damaged.add(diskOf(e.node, o.file)),
        threw: (o, e) => {
          const { how = 'threw', reason: given = o.message } = o;
          // Assertions compare their values in lines of their own.
          const reason = how === 'failed-assertion' ? given.replaceAll(/\s+/g, ' ').trim() : given;
          const { place, details = [], about } = context.thrown?.() ?? {};
          const what = did[how](reason, '');
          const name = nameOf(e.node);
          context.fail({
            rule: how,
            ...entryOf(context, e.node),
            message: `${name} ${what}`,
            ...(about !== undefined && { about }),
            ...(details.length > 0 && { details }),
            expected:
              how === 'failed-assertion'
                ? side('the assertion passes', `The program of ${name} checks this.`)
                : side('no error', `The process of ${name} handles every event and returns.`),
            observed: side(reason, `The program of ${name} went no further.`),
            // A timeline has one line for this, so the place comes before the reason.
            evidence: [evidence(o, e, did[how](reason, place === undefined ? '' : ` (${place})`))],
          });
        },
        printed: (o, e) => {
          if (o.uncaught !== undefined && context.traits?.isAsynchronous) warnOfUncaught(o, e, context);
        },
        stopped: (o, e) => {
          // A user's protocol may have an observation of this name that means something else.
          if (typeof o.code !== 'string' || typeof o.message !== 'string') return;
          const disks = [diskOf(e.node, ''), diskOf(e.node, String(e.group))];
          if (o.code === 'DISK_FAILED' && disks.some((disk) => refusedIn.get(disk) === e.boot)) return;
          if (o.code === 'IDENTITY_LOST' && disks.some((disk) => damaged.has(disk))) return;
          const group = groups === undefined ? '' : `Group ${e.group}: `;
          const name = nameOf(e.node);
          context.fail({
            rule: 'stopped',
            message: `${group}${name} stopped for good with ${o.code}, though no fault gave it a reason to: ${o.message}`,
            ...(groups !== undefined && { about: { group: e.group } }),
            expected: side('it goes on', `No fault gave ${name} a reason to stop.`),
            observed: side(o.code, `${name} stopped for good: ${o.message}`),
            evidence: [evidence(o, e, `stopped for good with ${o.code}`)],
          });
        },
      },
    };
  },
};

/** A browser tab lives on after such an error, and many engines let a failed request end that way. */
function warnOfUncaught(printed: ObservationOf<'printed'>, envelope: Envelope, context: WatchContext): void {
  const { text, uncaught } = printed;
  const listener = (body: string): string =>
    `addEventListener('${uncaught}', ${body}), in the clients' module`;
  context.suspect(
    {
      rule: 'uncaught-in-tab',
      message: `${hostNamer(context)(envelope.node)} printed "${text}", and lived on as a browser tab does.`,
      evidence: [evidence(printed, envelope, `printed ${text}`)],
    },
    {
      subject: text.replaceAll(/\d+/g, '#'),
      toRule: listener('() => assert.fail()'),
      toSilence: listener('(event) => event.preventDefault()'),
    },
  );
}

/** The first file of the host's program, as the place of a finding that knows no line. */
export function entryOf({ programs }: WatchContext, host: number): { readonly place?: string } {
  const place = programs?.services.find(({ hosts }) => hosts.includes(host))?.entry;
  return place === undefined ? {} : { place };
}
