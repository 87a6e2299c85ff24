/** Without a leader: who asked for votes, and what the others answered. */
import { logStatesOf, termAt, type ServerLog } from '../../../properties/run/log-states.ts';
import type { Candidate, StepWords } from '../rules.ts';
import { hostsMax, often, responseWords, silentMaxUs, type Standstill } from './exchanges.ts';

const askForVotes = new Set(['preVote', 'vote']);

/** The last steps of the candidates with the newest logs, and of those that they asked. */
export function votesAskedFor({ record, past, exchanges, fromUs, until, group }: Standstill): Candidate[] {
  const logs = logStatesOf(record);
  const logOf = (host: number, step: number): ServerLog | undefined =>
    logs.at(step).get(`${host} ${group ?? 0}`);
  const asked = exchanges.filter(({ label, received }) => askForVotes.has(label) && past[received] === 1);
  const recentUs = record.steps.at[until]! - silentMaxUs;
  const recent = asked.filter(({ step }) => record.steps.at[step]! >= recentUs);
  const lastOf = new Map(recent.map((one) => [one.from, one.step]));
  const candidates = [...lastOf].map(([host, step]) => ({ host, step, log: logOf(host, step) }));
  return candidates
    .sort((a, b) => byLog(b.log, a.log))
    .slice(0, hostsMax)
    .flatMap(({ host, step }) => {
      const requests = asked.filter((one) => one.step === step);
      const times = new Set(asked.filter((one) => one.from === host).map((one) => one.step)).size;
      const text = `asked for votes${often(times, fromUs)}: ${requests[0]!.text}`;
      const answers = requests.slice(0, hostsMax).map((request): Candidate => {
        const own = logOf(request.to, request.received);
        const ends = own === undefined ? '' : ` (its own log ends at ${endOf(own)})`;
        return election(request.received, responseWords(record, exchanges, request, ends));
      });
      return [election(step, { text }), ...answers];
    });
}

function byLog(a: ServerLog | undefined, b: ServerLog | undefined): number {
  const [one, other] = [a, b].map((log) => (log === undefined ? 0 : (termAt(log, log.last) ?? 0)));
  return one! - other! || (a?.last ?? 0) - (b?.last ?? 0);
}

/** As messages write it: `797@15`. */
function endOf(log: ServerLog): string {
  return `${log.last}@${termAt(log, log.last) ?? 0}`;
}

const election = (step: number, words: StepWords): Candidate => ({
  rule: 'election',
  weight: 100,
  step,
  ...words,
});
