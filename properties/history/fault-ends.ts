/**
 * Which action of a nemesis ends which. A history does not say, so this follows the names that Jepsen's
 * nemeses use: `stop-partition` ends `start-partition`, `start` ends `kill`, and `resume` ends `pause`. An
 * action that nothing ends stays in force, because hiding a fault misleads more than showing one too long.
 */

/** The verbs that end faults of any kind. */
const healing = ['stop', 'heal', 'end', 'reset', 'restore', 'repair', 'fix', 'clear'];
const killing = ['kill', 'crash', 'shutdown'];
const pausing = ['pause', 'suspend', 'freeze'];
const restarting = ['restart', 'recover', 'revive'];
const resuming = ['resume', 'unpause', 'continue', 'thaw', 'unfreeze'];
const verbs = ['start', ...healing, ...restarting, ...resuming, ...killing, ...pausing];
/** `stop-node` is a fault, although `stop-partition` ends one. */
const processes = /^(nodes?|process(es)?|servers?|db)$/;
/** At most this many actions with one name stay in force. A nemesis may bump the clock for hours. */
const inForceMax = 5;

interface Action {
  readonly name: string;
  readonly detail: string;
}

interface Meaning {
  readonly verb: string;
  /** The other words of the name. */
  readonly subject: readonly string[];
}

/**
 * For each action, the index of the one from which on it is no longer in force. That is its own index if it
 * only ends others, and Infinity if it lasts.
 */
export function faultEnds(actions: readonly Action[]): number[] {
  const meanings = meaningsOf(actions);
  const meaningAt = (i: number): Meaning => meanings.get(actions[i]!.name)!;
  const ends = actions.map(() => Infinity);
  let open: number[] = [];
  actions.forEach(({ name, detail }, i) => {
    const meaning = meaningAt(i);
    const isEnd = [...healing, ...restarting, ...resuming].includes(meaning.verb);
    const alike = open.filter((one) => actions[one]!.name === name);
    const over = isEnd
      ? [i, ...open.filter((one) => isEndedBy(meaningAt(one), meaning))]
      : alike.filter((one, nth) => actions[one]!.detail === detail || nth <= alike.length - inForceMax);
    for (const one of over) ends[one] = i;
    open = [...open, i].filter((one) => ends[one] === Infinity);
  });
  return ends;
}

function meaningsOf(actions: readonly Action[]): ReadonlyMap<string, Meaning> {
  const names = [...new Set(actions.map(({ name }) => name))];
  const literal = names.map(literalMeaning);
  const hasOwnStop = ({ subject }: Meaning): boolean =>
    literal.some((one) => healing.includes(one.verb) && one.subject.join() === subject.join());
  const hasKill = (start: Meaning): boolean =>
    literal.some((one) => killing.includes(one.verb) && isAbout(one, start));
  const hasRestart = literal.some(({ verb }) => restarting.includes(verb));
  // `start` begins a partition, unless it is the only action that can follow a `kill`.
  const isRestart = (one: Meaning): boolean =>
    one.verb === 'start' && hasKill(one) && !hasOwnStop(one) && !hasRestart;
  return new Map(literal.map((one, i) => [names[i]!, isRestart(one) ? { ...one, verb: 'restart' } : one]));
}

function literalMeaning(name: string): Meaning {
  const words = name
    .replace(/(?<=[a-z])(?=[A-Z])/g, '-')
    .toLowerCase()
    .split(/[^a-z\d]+/);
  // In `stop-kill` the verb is `stop`. In `bump-clock` it is none that ends anything.
  const verb = verbs.find((one) => words.includes(one)) ?? '';
  const isOfProcess = words.some((word) => processes.test(word));
  const subject = words.filter((word) => word !== verb && word !== 'all' && !processes.test(word));
  if (isOfProcess && subject.length === 0 && verb === 'stop') return { verb: 'kill', subject };
  return { verb, subject };
}

function isEndedBy(fault: Meaning, end: Meaning): boolean {
  if (!healing.includes(end.verb))
    return (restarting.includes(end.verb) ? killing : pausing).includes(fault.verb) && isAbout(fault, end);
  // A mere `stop` or `heal` is about the network. It restarts and resumes no process.
  const isOfProcess = [...killing, ...pausing].includes(fault.verb);
  return isAbout(fault, end) && (!isOfProcess || end.subject.length > 0);
}

function isAbout(fault: Meaning, { subject }: Meaning): boolean {
  return subject.every((word) => word === fault.verb || fault.subject.includes(word));
}
