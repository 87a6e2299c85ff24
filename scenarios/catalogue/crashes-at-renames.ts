/** A name is unsynced for about a millisecond, which crashes at random times hardly ever hit. */
import type { Nemesis } from '../../sim/faults/faults.ts';
import { crashAtRename, crashes, powerCutAtRename } from '../../sim/faults/nemesis/crashes.ts';
import { drawServer } from '../../sim/faults/nemesis/storm.ts';

const single = crashes({ everyMs: [500, 2_000], downMs: [5, 100], power: 0.6, aimedAtRename: 1 });

/**
 * A crash of the process leaves its names unsynced, and the next boot cannot tell. So a power cut follows it
 * at one of the next renames, which shows whether the recovery has relied on those names.
 */
export const crashesAtRenames: Nemesis = {
  faults: single.faults,
  drawEpisodes: (context) =>
    single.drawEpisodes(context).flatMap((draft) => {
      if (draft.fault !== crashAtRename.id || 'atUs' in draft.when) return [draft];
      const when = { ...draft.when, match: { ...draft.when.match, host: drawServer(context) } };
      const nth = when.nth + context.random.between(1, 2);
      return [
        { ...draft, when },
        { ...draft, fault: powerCutAtRename.id, when: { ...when, nth } },
      ];
    }),
};
