/** Decides whether recorded writes that cannot be repeated are made once in each run, or dropped. */
import { sum } from 'd3-array';
import type { Failure, Verdict } from './dry-run.ts';
import { needsOf, withNeeds, type Script } from './script.ts';

/** A dry run in a world of its own. @param known it does not try these steps */
type Try = (script: Script, known: readonly Failure[]) => readonly Verdict[];

/** Each further attempt starts the system again. */
const ATTEMPTS_MAX = 3;

/** The verdicts of the dry run that has lost the fewest steps. */
export function bestVerdicts(given: Script, tried: Try): readonly Verdict[] {
  let script = given;
  let verdicts = tried(script, []);
  for (let attempts = 0; attempts < ATTEMPTS_MAX; attempts += 1) {
    const more = toMakeOnce(script, failuresOf(verdicts));
    if (more.length === 0) break;
    const writes = withNeeds(script, more).filter((at) => script.steps[at]!.effect === 'write');
    const next = { ...script, once: new Set([...script.once, ...writes]) };
    const others = tried(next, deletionsIn(next));
    if (droppedIn(others) >= droppedIn(verdicts)) break;
    script = next;
    verdicts = others;
  }
  // Such a write has used something up, such as a row of the set-up. Others may need that.
  const failures = failuresOf(verdicts);
  const spoilers = failures.filter(({ at, worksOnce }) => worksOnce && script.steps[at]!.effect === 'write');
  return spoilers.length > 0 && spoilers.length < failures.length
    ? tried(script, [...deletionsIn(script), ...spoilers])
    : verdicts;
}

/** The writes that work only once, if others need them. Else the first account, which is often the admin. */
function toMakeOnce(script: Script, failures: readonly Failure[]): readonly number[] {
  const { steps, once } = script;
  const needed = new Set([...steps.keys()].flatMap((at) => needsOf(script, at)));
  const single = failures
    .filter(({ at, worksOnce }) => worksOnce && steps[at]!.effect === 'write' && !once.has(at))
    .flatMap(({ at }) => (needed.has(at) || steps[at]!.makesAccount ? at : []));
  const first = steps.findIndex(({ makesAccount }) => makesAccount);
  const lacksRights = ({ at, mayLackRights = false }: Failure): boolean =>
    mayLackRights && withNeeds(script, [at]).includes(first);
  return [...single, ...(!once.has(first) && failures.some(lacksRights) ? [first] : [])];
}

/** Such a request may succeed each time, and still take the thing away from all clients. */
function deletionsIn({ steps, once }: Script): readonly Failure[] {
  return steps.flatMap(({ name, links }, at) => {
    const target = links.findLast(({ key }) => key.startsWith('path'));
    const isShared = name.startsWith('DELETE ') && target !== undefined && once.has(target.from.step);
    return isShared && name.endsWith('{id}')
      ? { at, why: 'would delete what a run makes only once', worksOnce: false }
      : [];
  });
}

function failuresOf(verdicts: readonly Verdict[]): readonly Failure[] {
  return [...new Set(verdicts.flatMap(({ failures }) => failures))];
}

function droppedIn(verdicts: readonly Verdict[]): number {
  return sum(verdicts, ({ dropped }) => dropped.length);
}
