/**
 * Hands a checker what the notes of programs say, and what their messages show. The two are never compared
 * with each other, because a note may name a candidate or a command in another way than a message.
 */
import type { MessageDoubt } from '../../../core/observe-messages.ts';
import type { RaftNote } from '../../../core/observe-notes.ts';
import type { Envelope, ObservationOf } from '../../../core/observe.ts';
import type { Violation } from '../../finding.ts';
import type { Handlers, WatchContext } from '../../property.ts';
import { hostNamer } from '../../words.ts';
import { onNotes, report, type Doubt, type Noted, type NoteHandlers } from '../../from-notes/notes.ts';
import { comparisonsIn, type DifferenceOf } from '../from-notes/same-command.ts';
import { brokenRuleOf } from './broken-rule.ts';
import { explained } from './explained.ts';
import { MessageBook, sentEvidence } from './message-book.ts';
import { NotedVoters } from './noted-voters.ts';
import { UntilOneGroup } from './until-one-group.ts';
import { UnlessAlone } from './unless-alone.ts';

/** Reports a violation. Without a doubt of its own, it has that of the message that revealed it. */
export type Fail = (violation: Violation, doubt?: MessageDoubt | Doubt | null) => void;

type Needs = readonly RaftNote['name'][];

const reasons: { readonly [D in MessageDoubt]: string } = {
  'pre-vote': 'one of these votes may be a pre-vote, which binds nobody',
  groups:
    'the requests for votes differ in their path, their port or a field that the paper does not have, so these may be two Raft groups',
  indexes: 'the entries state other indexes than their places in the message give them',
  commands: 'the leader itself has sent both commands, so a part of a command may change on its way',
};

const lines: { readonly [name: string]: string } = {
  'raft.leads': 'raft.leads(term)',
  'raft.voted': 'raft.voted(term, candidate)',
  'raft.appended': 'raft.appended({ index, term, command })',
  'raft.applied': 'raft.applied({ index, term, command })',
};

/**
 * @param needs the notes with which the checker needs no messages of a replica
 * @param follow is called twice: for the notes, and for the messages
 */
export function followRaft(
  context: WatchContext,
  needs: Needs,
  follow: (fail: Fail, differenceOf: DifferenceOf) => NoteHandlers,
): { readonly on: Handlers; readonly end: () => void } {
  const book = MessageBook.of(context);
  const notesByHost = new Map<number, Set<string>>();
  const notesAll = (host: number): boolean => needs.every((name) => notesByHost.get(host)?.has(name));
  const inDoubt: { readonly violation: Violation; readonly doubt: Doubt }[] = [];
  let revealedBy: ObservationOf<'raftSent'> | null = null;

  const notedVoters = NotedVoters.of(context);
  const fail = (violation: Violation): void => {
    const before = book.leadingTo(revealedBy);
    const raftRule = brokenRuleOf(violation, before, notedVoters.lastEntries);
    const { breach, ...whole } = explained(violation, before, hostNamer(context));
    context.fail({ ...whole, detail: { kind: 'raft', raftRule, ...(breach && { breach }) } });
  };
  const comparisons = comparisonsIn(context);
  const ofNotes = new UnlessAlone(context, follow(fail, comparisons.inNotes));
  const recorded = onNotes(context, ofNotes.handlers);
  const ofMessages = follow((violation, own) => {
    const doubt = own ?? doubtFor(needs, revealedBy!.doubt);
    if (doubt === null) fail(violation);
    else inDoubt.push({ violation, doubt: typeof doubt === 'string' ? settled(doubt, needs) : doubt });
  }, comparisons.inMessages);
  const messages = new UntilOneGroup((sent, envelope) => {
    if (sent.shows.length === 0 || notesAll(envelope.node)) return;
    revealedBy = sent;
    for (const note of sent.shows)
      (ofMessages[note.name] as ((note: Noted) => void) | undefined)?.(heard(note, sent, envelope, context));
    revealedBy = null;
  });

  return {
    on: {
      recorded(observation, envelope) {
        const { protocol: note } = observation;
        if (note !== undefined && 'group' in note) {
          notesByHost.getOrInsertComputed(envelope.node, () => new Set()).add(note.name);
          ofNotes.notes(envelope.node);
        }
        recorded(observation, envelope);
      },
      raftSent: (sent, envelope) => messages.add(sent, envelope),
    },
    end() {
      ofNotes.end();
      messages.end();
      // The first messages of a run may come before the notes that settle their doubt.
      if ([...notesByHost.keys()].some(notesAll)) return;
      for (const { violation, doubt } of inDoubt) report(context, violation, doubt);
    },
  };
}

/** A doubt about entries does not touch elections. */
function doubtFor(needs: Needs, doubt: MessageDoubt | null): MessageDoubt | null {
  const isOfEntries = needs.includes('raft.appended') || needs.includes('raft.applied');
  return (doubt === 'indexes' || doubt === 'commands') && !isOfEntries ? null : doubt;
}

function settled(doubt: MessageDoubt, needs: Needs): Doubt {
  const line = needs.map((name) => lines[name]).join(' and ');
  return {
    reason: reasons[doubt],
    line: doubt === 'groups' ? `${line}, with { group } as the last argument` : line,
  };
}

/** The note that a message stands for. */
export function heard(
  note: RaftNote,
  sent: ObservationOf<'raftSent'>,
  envelope: Envelope,
  context: WatchContext,
): Noted {
  const { at, node, boot } = envelope;
  const shownBy = {
    evidence: () => sentEvidence({ ...sent, at, node }, hostNamer(context)),
    doubt: sent.doubt,
  };
  return Object.assign(
    { at, node, boot, number: sent.number, program: 0, process: `${node}.${boot}`, shownBy },
    note,
  );
}
