/** The steps that list the edits of a sync engine's run, and the states in which its replicas have ended. */
import { group } from 'd3-array';
import { ellipsized } from '../../../core/text/cut-apart.ts';
import { syncNotes } from '../../../properties/programs/data/sync-notes.ts';
import type { Finding } from '../../../properties/finding.ts';
import { hostName } from '../../../properties/run/hosts.ts';
import type { RunRecord } from '../../../properties/run/run-record.ts';
import { endLine } from '../aftermath.ts';
import type { Line } from '../log/line.ts';
import { notedIn, whenAndWho } from '../log/noted.ts';
import { fieldOf } from './edit-trail.ts';
import { detailOf } from '../../../properties/finding.ts';

/** A run with more edits than this is long. */
const EDITS_MAX = 12;
const FIELDS_MAX = 120;
const STATE_MAX = 300;

const listed = new Intl.ListFormat('en-GB');

function editsIn(record: RunRecord): ReturnType<typeof notedIn<'recorded'>> {
  return notedIn(record, 'recorded').filter(({ name }) => name === syncNotes.edits);
}

/** All edits of a short run, with the fields of their calls. Of a long run, only the one with this id. */
export function editRows(record: RunRecord, followed: string | undefined): readonly Line[] {
  const all = editsIn(record);
  const calls = notedIn(record, 'invoked').map(({ op }) => op as { readonly id?: unknown } | null);
  return all.flatMap((note): Line[] => {
    const id = String(fieldOf(note.fields, 'id'));
    if (all.length > EDITS_MAX && id !== followed) return [];
    const fields = Object.entries(calls.find((op) => String(op?.id) === id) ?? {})
      .filter(([name]) => name !== 'f' && name !== 'id')
      .map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
    const text = `made the edit ${id}${fields.length === 0 ? '' : ` { ${ellipsized(fields.join(', '), FIELDS_MAX)} }`}`;
    const about = { strand: null, processes: '', shape: text, id: `edit ${id}`, isEvidence: true };
    return [{ kind: 'note', ...whenAndWho(record, note), text, ...about }];
  });
}

/** One step for each of the last states of these hosts. A long run has them only if it follows no edit. */
export function stateRows(record: RunRecord, finding: Finding, hosts: readonly number[]): readonly Line[] {
  if (editsIn(record).length > EDITS_MAX && detailOf(finding, 'sync')?.stuck?.edit !== undefined) return [];
  const notes = notedIn(record, 'recorded').filter(({ name }) => name === syncNotes.state);
  const stateOf = (host: number): string => {
    const { fields = {} } = notes.findLast(({ step }) => record.steps.host[step] === host) ?? {};
    return String(fieldOf(fields, 'exact') ?? fieldOf(fields, 'json'));
  };
  return [...group(hosts, stateOf)].map(([state, [host = 0, ...others]]) => {
    const alike =
      others.length === 0 ? '' : `, as did ${listed.format(others.map((one) => hostName(one, record)))}`;
    return endLine(finding, host, `ended with the state ${ellipsized(withSpaces(state), STATE_MAX)}${alike}`);
  });
}

/** A line can only be wrapped at spaces. */
function withSpaces(json: string): string {
  return JSON.stringify(JSON.parse(json), null, 1).replaceAll(/\n */g, ' ');
}
