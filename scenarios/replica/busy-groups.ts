/** Operations on many groups, most of which are idle. */
import type { Workload } from '../engine/author/scenario.ts';
import { acrossGroups } from '../engine/author/workload.ts';

/**
 * Gives a few groups nearly all operations. Each of the others is asked for something now and then, and has
 * slept by then.
 * @param busy how many groups are busy
 */
export function busyGroups(workload: Workload, busy: number): Workload {
  const everywhere = acrossGroups(workload);
  return {
    ...everywhere,
    draw(context) {
      const { groups = [], random } = context;
      const { mode, operations } = everywhere.draw(context);
      const most = groups.slice(0, busy);
      return {
        mode,
        operations: operations.map((planned) =>
          random.below(10) === 0 ? planned : { ...planned, group: most[random.below(most.length)]!.id },
        ),
      };
    },
  };
}
