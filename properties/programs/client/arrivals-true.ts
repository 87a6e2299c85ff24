/** Compares how arrivals at a barrier end, and how they are cancelled, with the group's log. */
import { callWords, endWords, type Call, type Client, type EndedCall } from './client-calls.ts';
import { clientProperty, SOON_US, type ClientRun } from './client-property.ts';

export const clientArrivalsTrue = clientProperty({
  id: 'client-arrivals-true',
  sentence:
    'An arrival at a barrier counts while its call waits, and that call returns how its generation has ended. A cancelled arrival no longer counts, and its participant stays registered.',
  checks: 'arrivals',
  watch: (run) => ({
    ended(call) {
      const { method, client, began, ended } = call;
      if (method === 'register' && ended.code === 'ALREADY_REGISTERED')
        run.fail('no-take-over', client, `could not take over in ${callWords(call)}`, began, ended);
      if (method === 'missing' && Array.isArray(ended.result)) {
        const { missing = [] } = run.log.generations.get(call.args.generation!) ?? {};
        const what = `got ${endWords(ended)} from missing(), but ${JSON.stringify(missing)} had not arrived`;
        if (ended.result.toSorted().join() !== missing.join())
          run.fail('wrong-missing', client, what, began, ended);
      }
      if (method !== 'arrive') return;
      run.checked();
      const mistake = ended.code === 'CANCELLED' ? mistakeInCancel(run, call) : mistakeInOutcome(run, call);
      if (mistake === null) return;
      const what = `got ${endWords(ended)} from ${callWords(call)} in generation ${call.args.generation}, but ${mistake}`;
      run.fail('wrong-outcome', client, what, began, call.cancelled, ended);
    },
    *debts() {
      const soon = { clock: 'calm', withinUs: SOON_US } as const;
      for (const call of run.calls.open) {
        if (call.method !== 'arrive' || counts(run, call)) continue;
        const owed = `made the barrier count its ${callWords(call)}`;
        yield { ...soon, rule: 'arrival-stuck', client: call.client, key: call.id, owed, proof: call.began };
      }
      for (const { session, arrivedFor } of run.log.participants.values()) {
        const client = run.calls.clients.get(session?.client ?? -1);
        if (client === undefined || client.closed !== undefined || arrivedFor === undefined) continue;
        const arrivals = arrivalsOf(client, arrivedFor);
        const last = arrivals.at(-1);
        if (
          last === undefined ||
          arrivals.some(({ ended }) => ended === undefined || ended.code === 'UNKNOWN')
        )
          continue;
        const owed = `taken back its abandoned ${callWords(last)}`;
        yield { ...soon, rule: 'arrival-kept', client, key: last.id, owed, proof: last.ended! };
      }
    },
  }),
});

function arrivalsOf({ calls }: Client, generation: number | undefined): readonly Call[] {
  return calls.filter(({ method, args }) => method === 'arrive' && args.generation === generation);
}

function counts({ log }: ClientRun, { args, client }: Call): boolean {
  const { session, arrivedFor } = log.participants.get(args.participant!) ?? {};
  return session?.client === client.id && arrivedFor === args.generation;
}

function mistakeInOutcome({ log }: ClientRun, call: EndedCall): string | null {
  const { args, client, began, ended } = call;
  if (ended.code !== undefined) return null;
  if (ended.result === 'left') {
    // A withdrawal leaves the barrier and joins it again.
    const isStillIn = log.participants.get(args.participant!)?.session?.client === client.id;
    const hasLeft = (log.departures.get(args.participant!) ?? 0) > began.index && !isStillIn;
    return hasLeft ? null : 'the participant has not left';
  }
  const outcome = log.generations.get(args.generation!)?.outcome;
  if (ended.result !== outcome) return `that generation has ${outcome ?? 'not ended'}`;
  const trips = arrivalsOf(client, args.generation).filter((one) => one.ended?.result === 'tripped');
  return trips.length > 1 ? 'it had passed that generation before' : null;
}

function mistakeInCancel(run: ClientRun, call: EndedCall): string | null {
  const { args, client, began, ended } = call;
  const isUndisturbed = client.ending === undefined && run.isCalmSince(client, began.at);
  // What counts may be an earlier arrival, whose outcome the client does not know.
  const isInDoubt = arrivalsOf(client, args.generation).some(
    (one) => one !== call && one.ended?.outcome === 'info',
  );
  if (ended.outcome === 'info') return isUndisturbed ? 'nothing kept the group from confirming that' : null;
  if (isInDoubt) return null;
  if (counts(run, call)) return 'the arrival still counts';
  const generation = run.log.generations.get(args.generation!);
  const hasLeft = (run.log.departures.get(args.participant!) ?? 0) > began.index;
  const wasCounted = generation?.arrived.some((session) => session?.client === client.id) === true;
  if (wasCounted && arrivalsOf(client, args.generation).length === 1)
    return `that generation has ${generation!.outcome} with this arrival`;
  const wasOwn = run.isCalmSince(client, client.created.at) && began.at > client.created.at + SOON_US;
  const isGone = hasLeft && !run.log.participants.has(args.participant!);
  return isUndisturbed && wasOwn && isGone ? 'the participant is no longer registered' : null;
}
