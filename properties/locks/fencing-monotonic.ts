/**
 * A lease can run out while its holder sleeps, so what a lock protects looks at the fencing token (Kleppmann
 * 2016; Burrows 2006, section 2.4). That works only if the tokens of a lock rise with every grant.
 */
import { side, type Evidence, type Violation } from '../finding.ts';
import { checkedCount } from '../checked-count.ts';
import type { Property } from '../property.ts';
import { hostNamer, seconds } from '../words.ts';
import { holderOf } from './from-notes/holder-findings.ts';
import { noteEvidence, onNotes, report } from '../from-notes/notes.ts';
import { followGrants, type FencedGrant } from './from-notes/tokens.ts';
import { grantEvidence } from './lock-words.ts';
import { LogOrder } from '../log-order.ts';
import { seen, type SeenKind } from '../seen.ts';
import { SessionClients } from '../sessions/session-clients.ts';

/** A grant as a violation shows it. Only our core has the index of a log entry for it. */
interface ShownGrant {
  readonly holder: string;
  readonly token: number | string;
  readonly index?: number;
  readonly proof: Evidence;
}

function tokenDidNotRise(lock: string, before: ShownGrant, grant: ShownGrant): Violation {
  const { holder, token, index } = grant;
  const when = (one: ShownGrant): string =>
    one.index === undefined ? seconds(one.proof.at) : `index ${one.index}`;
  const harm = token === before.token ? 'could not tell the holders apart' : 'would refuse the new holder';
  const granted = index === undefined ? `${holder} acquired` : `Entry ${index} granted`;
  return {
    rule: 'token-did-not-rise',
    message: `Lock ${lock} was granted to ${holder} with token ${token} at ${when(grant)}, after token ${before.token} at ${when(before)}. A resource ${harm}.`,
    about: { lock, token: Number(token) },
    expected: side(
      `above ${before.token}`,
      `${lock} had been granted with token ${before.token}, and tokens rise.`,
      before.index,
    ),
    observed: side(String(token), `${granted} ${lock} with token ${token}.`, index),
    evidence: [before.proof, grant.proof],
  };
}

/** Checks that the fencing tokens of a lock rise. */
export const fencingMonotonic: Property = {
  id: 'fencing-monotonic',
  sentence: 'Each grant of a lock has a higher fencing token than every earlier grant of that lock.',
  family: 'locks',
  assumes: ['damage<=f'],
  needs: 'global-order',
  watch(context) {
    const checked = checkedCount(context, 'tokens');
    const order = new LogOrder();
    const clients = SessionClients.of(context);
    const last = new Map<string, SeenKind<'lockGranted'>>();
    const showSeen = (grant: SeenKind<'lockGranted'>): ShownGrant => ({
      ...grant.o,
      holder: clients.nameOf(grant.o.session),
      proof: grantEvidence(grant, clients),
    });
    const showNoted = (grant: FencedGrant): ShownGrant => ({
      token: grant.token,
      holder: holderOf(grant, hostNamer(context)),
      proof: noteEvidence(grant),
    });
    const notes = followGrants(context, checked, (before, grant, doubt) =>
      report(context, tokenDidNotRise(grant.lock, showNoted(before), showNoted(grant)), doubt),
    );
    return {
      on: {
        recorded: onNotes(context, notes),
        lockGranted: order.first((o, e) => {
          checked.count += 1;
          const { lock, token, index, session } = o;
          const before = last.get(lock);
          const grant = seen(o, e);
          last.set(lock, grant);
          if (before === undefined || token > before.o.token) return;
          const violation = tokenDidNotRise(lock, showSeen(before), showSeen(grant));
          context.fail({ ...violation, about: { lock, token, session, entry: index } });
        }),
      },
    };
  },
};
