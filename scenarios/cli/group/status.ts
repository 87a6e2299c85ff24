/** `stormglass status`: the leader, the quorum, and the progress of each replica. */
import { command } from '../../../core/host/join-advice.ts';
import { groupStatus } from '../../../core/host/operator/group-status.ts';
import type { GroupStatus, MemberStatus } from '../../../core/host/operator/summary.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { wallTime } from '../arguments.ts';
import type { ArgumentsOf } from '../commands.ts';
import { asInputError, groupOf } from './connect.ts';
import { table } from '../../../core/text/table.ts';

const exitCodeOf = { healthy: 0, unavailable: 1, alarm: 1, degraded: 4 } as const;

export async function status(args: ArgumentsOf<'status'>, outlet: Outlet): Promise<number> {
  const timeoutMs = wallTime(args.timeout ?? '2s', '--timeout', 'BAD_TIME')!;
  const found = await groupStatus({ ...groupOf(args), timeoutMs }).catch((error: unknown) => {
    throw asInputError(error);
  });
  if (args.json) outlet.document({ schema: 1, ...found });
  else outlet.say([...formatStatus(found), ...(found.isOpen ? adviceToClose(args) : [])]);
  return exitCodeOf[found.health];
}

function adviceToClose({ peers, cluster }: ArgumentsOf<'status'>): string[] {
  const named = cluster === undefined ? [] : ['--cluster', cluster];
  return [
    '',
    'Every user of this machine can read and change this group. When all its replicas and clients are upgraded, admit only the user who runs it:',
    `  ${command('members', '--peers', peers, ...named, '--owner-only')}`,
  ];
}

function formatStatus(found: GroupStatus): string[] {
  const { replicas, alarms, knowsMembers } = found;
  const hasMachine = replicas.some(({ machine }) => machine !== null);
  const head = ['replica', 'address', 'role', 'level', 'term', 'applied', 'lag', 'digest', 'machine'];
  const notes = [
    ...replicas.flatMap(noteOf),
    ...whetherCodeMayChange(replicas),
    ...(knowsMembers ? [] : ['no replica could name the members, so only the given addresses count']),
    ...alarms.map((alarm) => `alarm ${alarm}`),
  ];
  return [
    headline(found),
    '',
    ...table([head, ...replicas.map(rowOf)].map((row) => (hasMachine ? row : row.slice(0, -1)))),
    ...(notes.length > 0 ? ['', ...notes] : []),
  ];
}

function headline({ health, quorum, leader, term, voters }: GroupStatus): string {
  if (voters.reachable === 0) return `${health}: no voter answers`;
  const counted = `${voters.reachable} of ${voters.all} voters ${voters.reachable === 1 ? 'answers' : 'answer'}, and a quorum takes ${voters.needed}`;
  if (!quorum) return `${health}: no quorum; ${counted}`;
  const leads = leader === null ? 'the leader is changing' : `replica ${leader} leads`;
  return `${health}: ${leads}${term === null ? '' : ` in term ${term}`}; ${counted}`;
}

function rowOf({
  id,
  address,
  role,
  level,
  term,
  applied,
  lag,
  digest,
  digestIndex,
  machine,
}: MemberStatus): string[] {
  const state = digest === null ? null : `${digest} at ${digestIndex}`;
  const code = machine && `${machine.name}, version ${machine.version}`;
  return [id, address, role, level, term, applied, lag, state, code].map((cell) => String(cell ?? '-'));
}

/** A replica that is down may be the one whose log still needs the present code. */
function whetherCodeMayChange(replicas: readonly MemberStatus[]): string[] {
  const states = replicas.map(({ machine }) => machine?.oldCommands);
  const ids = replicas.filter((_, i) => states[i] !== 'gone').map(({ id, address }) => id ?? address);
  if (ids.length === 0 || states.includes('never')) return ["the machine's code may change"];
  const old = 'commands that release 0.11.0 has logged';
  if (states.includes('left'))
    return [`the machine's code must not change yet: replica ${ids.join(', ')} may still have to run ${old}`];
  if (!states.includes('gone')) return [];
  return [
    `replica ${ids.join(', ')} cannot say if it still has ${old}; that matters only until the machine's code has first been allowed to change`,
  ];
}

function noteOf({ id, address, problem, role, term }: MemberStatus): string[] {
  const name = id === null ? address : `replica ${id}`;
  const isOlder = role !== 'unreachable' && term === null;
  return [
    ...(problem === null
      ? []
      : [`${name} ${role === 'unreachable' ? 'is unreachable' : 'serves no reads'}: ${problem}`]),
    ...(isOlder ? [`${name} runs an older release, which reports no term and no digest`] : []),
  ];
}
