/**
 * Barriers work like the Phaser of java.util.concurrent. No participant may pass before enough of them have
 * arrived.
 */
import { actorName } from '../../core/text/protocol-words.ts';
import { evidence, side, type Violation } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import { hostNamer, seconds } from '../words.ts';
import type { Property } from '../property.ts';
import { Arrivals, type EarlyRelease } from './from-notes/arrivals.ts';
import { noteEvidence, report, withHint } from '../from-notes/notes.ts';
import { BarrierStates, threshold } from './barrier-states.ts';
import { aboutBarrier, generationOf } from './barrier-words.ts';

function releasedEarly(
  { release, arrivals, parties }: EarlyRelease,
  nameOf: (host: number) => string,
): Violation {
  const { barrier, generation } = release;
  const which = generationOf(release);
  const who = (note: EarlyRelease['release'] | EarlyRelease['arrivals'][number]): string =>
    actorName(note.participant, nameOf(note.node), note.subprocess);
  const arrived = arrivals.length === 0 ? 'Nobody' : `Only ${arrivals.map(who).join(', ')}`;
  return {
    rule: 'too-few-arrivals',
    message: `${who(release)} was released from ${which} when only ${arrivals.length} had arrived, but the barrier needs ${parties}.`,
    about: { barrier, generation },
    expected: side(`${parties} of ${parties}`, `That many arrivals trip ${which}.`),
    observed: side(`${arrivals.length} of ${parties}`, `${arrived} had arrived.`),
    evidence: [...arrivals, release].map(noteEvidence),
  };
}

function hintFor({ arrivals, hasRepeat }: EarlyRelease): string | false {
  if (arrivals.length === 0) return 'Check that a release notes the generation of its arrival.';
  return hasRepeat && 'One process arrived twice. If it has several participants, add { participant }.';
}

/** Checks that a barrier waits for enough arrivals, or for its timeout. */
export const barrierNotEarly: Property = {
  id: 'barrier-not-early',
  sentence:
    'A barrier releases its participants only when enough of them have arrived for the current generation (round), and it does not time out early.',
  family: 'barriers',
  assumes: ['drift<=rho', 'damage<=f'],
  needs: 'virtual-time',
  watch(context) {
    const checked = checkedCount(context, 'generations');
    const nameOf = hostNamer(context);
    if (context.traits?.showsByNotes)
      return new Arrivals(context, checked, (early, doubt) => {
        report(context, withHint(releasedEarly(early, nameOf), hintFor(early)), doubt);
      });
    const states = new BarrierStates();
    return {
      on: states.following({
        beforeTripped(o, e) {
          const barrier = states.of(o);
          if (barrier === undefined) return;
          checked.count += 1;
          const { participants, arrived, minParticipants, generation } = barrier;
          const which = generationOf(o);
          const tripped = `${nameOf(e.node)} tripped ${which}`;
          const names = arrived.size === 0 ? 'no participant' : [...arrived].join(', ');
          const violation = {
            about: aboutBarrier(o),
            evidence: [evidence(o, e, `tripped ${which} when ${names} had arrived`)],
          };
          if (o.generation !== generation || barrier.broken) {
            const now = barrier.broken ? `generation ${generation} was broken` : `it was in ${generation}`;
            context.fail({
              rule: 'not-current',
              message: `${tripped} at index ${o.index}, but ${now}.`,
              expected: side(now, `Only the current generation of ${o.barrier} can trip.`),
              observed: side(`${o.generation} tripped`, `Entry ${o.index} tripped it.`, o.index),
              ...violation,
            });
            return;
          }
          const all = participants.size;
          const needed = threshold(barrier);
          if (all < minParticipants) {
            context.fail({
              rule: 'too-few-participants',
              message: `${tripped} with ${all} of at least ${minParticipants} participants.`,
              expected: side(
                `≥ ${minParticipants} participants`,
                `Barrier ${o.barrier} needs that many participants to trip.`,
              ),
              observed: side(`${all} participants`, `Entry ${o.index} tripped it with that many.`, o.index),
              ...violation,
            });
          } else if (arrived.size < needed) {
            context.fail({
              rule: 'too-few-arrivals',
              message: `${tripped} when only ${arrived.size} of ${all} participants had arrived, but it needs ${needed}.`,
              expected: side(`${needed} of ${all}`, `That many arrivals trip ${which}.`),
              observed: side(
                `${arrived.size} of ${all}`,
                `Entry ${o.index} tripped it when only ${names} had arrived.`,
                o.index,
              ),
              ...violation,
            });
          }
        },
        beforeBroken(o, e) {
          const barrier = states.of(o);
          if (o.reason !== 'timeout' || barrier === undefined || o.generation !== barrier.generation) return;
          checked.count += 1;
          const { arrivedSince, timeoutUs } = barrier;
          if (e.at >= arrivedSince + timeoutUs) return;
          const which = generationOf(o);
          const waited =
            arrivedSince === Infinity ? 'before any arrival' : `after ${seconds(e.at - arrivedSince)}`;
          context.fail({
            rule: 'timed-out-early',
            message: `${nameOf(e.node)} let ${which} time out ${waited}, but its time is ${seconds(timeoutUs)} from the first arrival.`,
            about: aboutBarrier(o),
            expected: side(
              `after ${seconds(timeoutUs)}`,
              `The time of ${which} begins with its first arrival.`,
            ),
            observed: side(waited, `Entry ${o.index} ended it.`, o.index),
            evidence: [evidence(o, e, `let ${which} time out at index ${o.index}`)],
          });
        },
      }),
    };
  },
};
