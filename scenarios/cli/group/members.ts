/** `stormglass members`: shows the members of a real group, or changes them. */
import { GroupClient, HostError, OperationError } from '../../../core/host/index.ts';
import type { GroupMembers, MemberChange } from '../../../core/host/index.ts';
import { makeOwnerOnly } from '../../../core/host/operator/open-group.ts';
import { InputError } from '../../engine/input/input-error.ts';
import type { Outlet } from '../../engine/output/outlet.ts';
import { wallTime } from '../arguments.ts';
import type { ArgumentsOf } from '../commands.ts';
import { asInputError, complain, groupOf } from './connect.ts';
import { table } from '../../../core/text/table.ts';

/** @returns 0, or 1 if the group could not be reached or refused the change */
export async function members(args: ArgumentsOf<'members'>, outlet: Outlet): Promise<number> {
  const change = changeOf(args);
  const withinMs = wallTime(args.within ?? '30s', '--within', 'BAD_TIME');
  let client: GroupClient | null = null;
  try {
    if (args['owner-only']) await makeOwnerOnly(groupOf(args));
    client = new GroupClient({ ...groupOf(args), onNotice: complain });
    const isChange = Object.values(change).some((list) => list.length > 0);
    const now = await (isChange ? client.changeMembers(change, { withinMs }) : client.members());
    if (args.json) outlet.document({ schema: 1, members: now.members });
    else
      outlet.say([
        ...format(now),
        ...(args['owner-only'] ? ['The group admits only the user who runs it.'] : []),
      ]);
    return 0;
  } catch (error) {
    const isStillOpen = error instanceof HostError && error.code === 'STILL_OPEN';
    if (!isStillOpen && !(error instanceof OperationError)) throw asInputError(error);
    complain(error.message);
    return 1;
  } finally {
    client?.close();
  }
}

function changeOf({ add, 'add-learner': learners, remove }: ArgumentsOf<'members'>): Required<MemberChange> {
  const listOf = (text: string | undefined): string[] => (text === undefined ? [] : text.split(','));
  const ids = listOf(remove);
  const wrong = ids.find((id) => !/^\d{1,9}$/.test(id));
  if (wrong !== undefined) {
    throw new InputError('BAD_ID', `--remove takes ids such as 0,2; got "${wrong}".`, [
      'try: npx stormglass members --peers … (shows the ids)',
    ]);
  }
  return { add: listOf(add), addLearners: listOf(learners), remove: ids.map(Number) };
}

function format({ members: all }: GroupMembers): string[] {
  return table(all.map(({ id, address, role }) => [`replica ${id}`, address, role]));
}
