/**
 * Finds how far an edit of a sync engine has got, from the messages that show its id, and from all others.
 */
import { hasId, syncNotes } from '../../../properties/programs/data/sync-notes.ts';
import type { StuckEdit } from '../../../properties/programs/details.ts';
import {
  connectionsOf,
  firstAt,
  type Connection,
} from '../../../properties/programs/requests/connections.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { notedIn } from '../log/noted.ts';

export type FollowedEdit = Required<Pick<StuckEdit, 'replica' | 'edit'>>;

/** A record keeps so much of each message (`sim/programs/wire/format.ts`). */
const TEXT_BYTES_MAX = 2_000;

/** A message of a WebSocket, a part of one of HTTP, or one write. */
export interface Message {
  readonly from: number;
  readonly to: number;
  readonly connection: Connection;
  readonly bytes: number;
  readonly text: string;
  /** The text has only the beginning of the message. */
  readonly isCut: boolean;
  /** The step in which it was sent, and its place among the observations. */
  readonly step: number;
  readonly observed: number;
  readonly sentUs: number;
  /** Null: its receiver never read it. */
  readonly readUs: number | null;
}

export interface EditTrail {
  /** The messages that show the id. */
  readonly carriers: readonly Message[];
  /** All that the author has sent since the edit, and all that was sent to the replica. No pings. */
  readonly fromAuthor: readonly Message[];
  readonly toReplica: readonly Message[];
  /** Whether the id of any edit shows in a message. If not, the encoding may hide all of them. */
  readonly showsIds: boolean;
  /** If not, the author may use datagrams, which a record does not keep. */
  readonly hasConnections: boolean;
  /** Whether the state of another replica than its author's has shown the id. */
  readonly hasSpread: boolean;
  /** When the newest process of the replica began. What an earlier one has read is gone. */
  readonly startedUs: number;
  /** When its state first showed the id. Null: never. */
  readonly shownUs: number | null;
}

export function trailOf(record: RunRecord, { replica, edit }: FollowedEdit): EditTrail {
  const { steps } = record;
  const notes = notedIn(record, 'recorded');
  const ids = notes.flatMap(({ name, fields }) =>
    name === syncNotes.edits ? String(fieldOf(fields, 'id')) : [],
  );
  const own = notes.filter(({ step }) => steps.host[step] === replica);
  const started = own.findLast(({ name }) => name === syncNotes.started)?.step ?? 0;
  const showing = notes.filter(
    ({ name, fields }) => name === syncNotes.state && hasId(String(fieldOf(fields, 'json')), edit.id, ids),
  );
  const shown = showing.find(({ step }) => steps.host[step] === replica && step >= started);
  const all = messagesOf(record);
  const later = all.filter(({ sentUs }) => sentUs >= edit.at);
  return {
    carriers: later.filter(({ text }) => hasId(text, edit.id, ids)),
    fromAuthor: later.filter(({ from }) => from === edit.author),
    toReplica: later.filter(({ to }) => to === replica),
    showsIds: all.some(({ text }) => ids.some((id) => text.includes(id))),
    hasConnections: [...connectionsOf(record).values()].some(({ client, server }) =>
      [client, server].includes(edit.author),
    ),
    hasSpread: showing.some(({ step }) => steps.host[step] !== edit.author),
    startedUs: steps.at[started] ?? 0,
    shownUs: shown === undefined ? null : (steps.at[shown.step] ?? null),
  };
}

export function fieldOf(fields: object, name: string): unknown {
  return (fields as { readonly [name: string]: unknown })[name];
}

function messagesOf(record: RunRecord): readonly Message[] {
  const { at } = record.steps;
  const all = [...connectionsOf(record).values()].flatMap((connection) => {
    const { client, server, ofClient, ofServer } = connection;
    const ways = [
      { flow: ofClient, from: client, to: server },
      { flow: ofServer, from: server, to: client },
    ];
    return ways.flatMap(({ flow, from, to }) =>
      flow.sent.flatMap(({ form, text, step, observed, to: end }, i) => {
        const bytes = end - (flow.sent[i - 1]?.to ?? 0);
        const times = { sentUs: at[step] ?? 0, readUs: at[firstAt(flow.read, end)?.step ?? -1] ?? null };
        return form === 'ping'
          ? []
          : {
              from,
              to,
              connection,
              bytes,
              text,
              isCut: Math.max(bytes, text.length) > TEXT_BYTES_MAX,
              step,
              observed,
              ...times,
            };
      }),
    );
  });
  return all.sort((a, b) => a.observed - b.observed);
}
