/**
 * A session's request takes effect at one log index (Raft thesis, section 6.3), however often it was sent and
 * whatever restarted meanwhile. Each replica executes it there, and answers repetitions from memory. The
 * client is told that index; a request that had to wait may be told the index of the entry that ended its
 * wait. An answer of *fail* says that nothing happened, so such a request may never be executed.
 *
 * A request cannot move to another session: the next one does not know what the last one has executed. So
 * before a client goes on in a new session, it tells how each request of the last one ended, mostly *info*.
 * An operation that it sends again instead may take effect twice.
 */
import type { Envelope, ObservationOf } from '../../core/observe.ts';
import { evidence, side, type Evidence, type Violation } from '../finding.ts';
import { int32Table, int32With } from '../growing-table.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer } from '../words.ts';
import { seen, type SeenKind } from '../seen.ts';
import { SessionClients } from './session-clients.ts';

/** By request number: where the requests of one session were executed, and by which replica first. */
class Executions {
  /** Requests whose client was told that they failed. */
  readonly failed = new Map<number, SeenKind<'completed'>>();
  /** Requests that had to wait: the index of the entry that answered them. */
  readonly late = new Map<number, number>();
  private places = int32Table();
  private nodes = int32Table();
  /** 1: the client has told how the request ended. */
  private reported = int32Table();
  /** Virtual microseconds. */
  private readonly ats: number[] = [];
  private readonly session: number;

  constructor(session: number) {
    this.session = session;
  }

  /** Log index of the execution; 0: none was observed. */
  placeOf(number: number): number {
    return number < this.places.length ? (this.places[number] as number) : 0;
  }

  record(number: number, place: number, node: number, at: number): void {
    if (number >= this.places.length) {
      this.places = int32With(this.places, number);
      this.nodes = int32With(this.nodes, number);
    }
    this.places[number] = place;
    this.nodes[number] = node;
    this.ats[number] = at;
  }

  report(number: number): void {
    if (number >= this.reported.length) this.reported = int32With(this.reported, number);
    this.reported[number] = 1;
  }

  /** The first request that was executed although its client never told how it ended; 0: there is none. */
  get unreported(): number {
    const unreported = this.places.findIndex((place, number) => place > 0 && this.reported[number] !== 1);
    return Math.max(0, unreported);
  }

  evidenceOf(number: number, request: string): Evidence {
    const index = this.placeOf(number);
    return {
      at: this.ats[number] ?? 0,
      node: this.nodes[number] as number,
      text: `executed ${request} at index ${index}`,
      observation: { kind: 'applied', index, session: this.session, number },
    };
  }
}

/** Checks that a request takes effect once, however often it is sent. */
export const exactlyOnce: Property = {
  id: 'exactly-once',
  sentence:
    'However often a client retries a request, it takes effect at only one log index, which the response reports. A request that was reported as failed takes no effect.',
  family: 'raft',
  assumes: ['damage<=f'],
  needs: 'nothing',
  watch(context) {
    const checked = checkedCount(context, 'requests of sessions');
    const clients = SessionClients.of(context);
    const nameOf = hostNamer(context);
    const sessions = new Map<number, Executions>();
    // Neighbouring entries mostly belong to few sessions, and every replica applies each.
    let lastSession = 0;
    let last = new Executions(0);
    const of = (session: number): Executions => {
      if (session === lastSession) return last;
      let found = sessions.get(session);
      if (found === undefined) {
        found = new Executions(session);
        sessions.set(session, found);
      }
      lastSession = session;
      last = found;
      return found;
    };

    /** By client host: the session of its last answer, and the boot. */
    const current: { session: number; boot: number }[] = [];
    /** By server: its latest start. */
    const starts: Evidence[] = [];
    /** By session that has ended: the log index of its end. */
    const ended = new Map<number, number>();

    /** The client got an answer in another session than before. */
    const movedOn = (o: ObservationOf<'completed'>, e: Envelope): void => {
      const before = current[e.node];
      current[e.node] = { session: o.session, boot: e.boot };
      if (before === undefined || before.boot !== e.boot) return;
      const { session } = before;
      // A session that was opened before the end of the other one belongs to another client on this host.
      if (o.session < (ended.get(session) ?? Infinity)) return;
      const request = of(session).unreported;
      if (request > 0) leftUnderWay(o, e, session, request);
    };

    const leftUnderWay = (
      o: ObservationOf<'completed'>,
      e: Envelope,
      session: number,
      request: number,
    ): void => {
      const { session: next, id: operation } = o;
      const place = of(session).placeOf(request);
      const client = nameOf(e.node);
      const name = `request ${request} of session ${session}`;
      context.fail({
        rule: 'moved-to-next-session',
        message: `${client} went on in session ${next} and never told how ${name} had ended, which entry ${place} had executed. An operation that moves to the next session may take effect twice.`,
        about: { session, request, entry: place },
        expected: side(
          'told as unknown',
          `Session ${session} had ended, and ${name} with it.`,
          ended.get(session),
        ),
        observed: side('not told', `${client} went on in session ${next}.`, next),
        evidence: [
          of(session).evidenceOf(request, name),
          { ...evidence(o, e, `got a response in session ${next}`), operation },
        ],
      });
    };

    const executedTwice = (o: ObservationOf<'applied'>, e: Envelope): void => {
      const { session, number: request } = o;
      const executions = of(session);
      const place = executions.placeOf(request);
      const [first, second] = place < o.index ? [place, o.index] : [o.index, place];
      context.fail({
        rule: 'executed-twice',
        message: `Request ${request} of ${clients.nameOf(session)} was executed twice: at index ${first}, and again at index ${second}.`,
        about: { session, request, entry: second },
        expected: side('once', `Entry ${first} had executed ${clients.requestOf(o)}.`, first),
        observed: side('twice', `Entry ${second} executed it again.`, second),
        evidence: [
          executions.evidenceOf(request, clients.requestOf(o)),
          evidence(o, e, `executed ${clients.requestOf(o)} at index ${o.index}`),
        ],
      });
    };

    const executedAndFailed = (failed: SeenKind<'completed'>, place: number, executed: Evidence): void => {
      const { session, number: request, id: operation } = failed.o;
      context.fail({
        rule: 'executed-and-failed',
        message: `Request ${request} of ${clients.nameOf(session)} was answered as failed, but it was executed at index ${place}.`,
        about: { session, request, operation, entry: place },
        expected: side('not executed', `${clients.nameOf(session)} was told that the request had failed.`),
        observed: side(`executed at ${place}`, `Entry ${place} executed it.`, place),
        evidence: [
          executed,
          {
            ...evidence(failed.o, failed, `was told that ${clients.requestOf(failed.o)} had failed`),
            operation,
          },
        ],
      });
    };

    const wrongPlace = (o: ObservationOf<'completed'>, e: Envelope, place: number): void => {
      const { session, number: request, id: operation } = o;
      const client = clients.nameOf(session);
      context.fail({
        rule: 'answered-with-wrong-index',
        message: `Request ${request} of ${clients.nameOf(session)} was answered as if done at index ${o.place}, but it was executed at index ${place}.`,
        about: { session, request, operation, entry: place },
        expected: side(`done at ${place}`, `Entry ${place} executed ${clients.requestOf(o)}.`, place),
        observed: side(`done at ${o.place}`, `${client} was told that index.`, o.place),
        evidence: [
          of(session).evidenceOf(request, clients.requestOf(o)),
          {
            ...evidence(o, e, `was told that ${clients.requestOf(o)} took effect at index ${o.place}`),
            operation,
          },
        ],
      });
    };

    return {
      on: {
        applied: (o, e) => {
          if (o.session === 0 || o.number === 0 || o.repeated) return;
          const executions = of(o.session);
          const failed = executions.failed.size > 0 ? executions.failed.get(o.number) : undefined;
          if (failed !== undefined) {
            executedAndFailed(
              failed,
              o.index,
              evidence(o, e, `executed ${clients.requestOf(o)} at index ${o.index}`),
            );
            return;
          }
          const place = executions.placeOf(o.number);
          if (place === 0) {
            checked.count += 1;
            executions.record(o.number, o.index, e.node, e.at);
          } else if (place !== o.index) executedTwice(o, e);
        },
        recovered: (o, e) => (starts[e.node] = evidence(o, e, 'started again')),
        staleAttemptAnswered(o, e) {
          if (o.isCopy === true) return context.fail(copyAnswered(nameOf(o.client), nameOf(e.node), e));
          const did = `responded to a request of ${nameOf(o.client)} that was meant for its earlier boot`;
          context.fail({
            rule: 'answered-for-earlier-boot',
            message: `${nameOf(e.node)} ${did}. That boot may have put a copy into the log, so a refusal would wrongly tell the client that nothing happened.`,
            about: { host: nameOf(e.node) },
            expected: side(
              'no response',
              'A replica does not know what its earlier boot did with a request.',
            ),
            observed: side('a response', `${nameOf(e.node)} ${did}.`),
            evidence: starts.slice(e.node, e.node + 1),
          });
        },
        sessionEnded: (o) => void ended.set(o.session, o.index),
        answeredLate: (o) => of(o.session).late.set(o.number, o.index),
        completed: (o, e) => {
          if (o.session === 0 || o.number === 0) return;
          if (current[e.node]?.session !== o.session) movedOn(o, e);
          const executions = of(o.session);
          executions.report(o.number);
          if (o.outcome === 'info') return;
          const place = executions.placeOf(o.number);
          if (o.outcome === 'fail') {
            if (place === 0) executions.failed.set(o.number, seen(o, e));
            else executedAndFailed(seen(o, e), place, executions.evidenceOf(o.number, clients.requestOf(o)));
            return;
          }
          if (o.place === 0) return;
          if (place === 0 || place === o.place || executions.late.get(o.number) === o.place) return;
          wrongPlace(o, e, place);
        },
      },
    };
  },
};

function copyAnswered(client: string, replica: string, { at, node }: Envelope): Violation {
  const did = `responded to a copy that the network had made of a request of ${client}`;
  return {
    rule: 'copy-answered',
    message: `${replica} ${did}. If one of the two is refused while the other enters the log, the client wrongly concludes that nothing happened.`,
    about: { host: replica },
    expected: side('no response', 'A replica handles each attempt at most once.'),
    observed: side('a response', `${replica} ${did}.`),
    evidence: [{ at, node, text: did }],
  };
}
