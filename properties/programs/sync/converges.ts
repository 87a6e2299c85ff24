import { LOOK_MAX_MS } from '../data/sync-notes.ts';
import { badProperty, type Property } from '../../property.ts';
import { ConvergesWatch } from './converges-watch.ts';
import { noteProperty } from '../notes/note-property.ts';
import { checkOptions, SETTLE_MS, type NoteOptions } from '../notes/options.ts';

/** Options of `converges()`. */
export interface ConvergesOptions extends NoteOptions {
  /**
   * Each edit adds its id and nothing removes it, and `state()` returns these ids. Then no edit may be lost
   * or doubled. Default: false, so only the equality of the states is checked.
   */
  readonly additions?: boolean;
  /**
   * An edit survives a crash of its author once `edit()` has resolved. It needs `additions`. With
   * `false`, such an edit may vanish from all replicas, which the verdict counts. Default: neither, so a run
   * in which one vanishes is undecided.
   */
  readonly durable?: boolean;
  /**
   * How long replicas may differ after the faults and the edits have stopped, in a pause or at the end of the
   * run, in virtual ms (default 180,000).
   */
  readonly settleMs?: number;
}

/**
 * The replicas of a sync engine have equal states once the faults and the edits have stopped. They stop at
 * the end of each run, and in some seeds also a few times before. Each client runs one replica, with
 * `syncReplica()` of `stormglass/notes`. The check makes no last edit, because one more edit heals some bugs.
 * @throws Error with code `BAD_SCENARIO` if an option is unknown or has the wrong type
 */
export function converges(options: ConvergesOptions = {}): Property {
  checkOptions('converges', options, {
    id: 'text',
    additions: 'boolean',
    durable: 'boolean',
    settleMs: 'ms',
  });
  const { id = 'converges', additions = false, durable, settleMs = SETTLE_MS } = options;
  if (durable && !additions)
    throw badProperty(
      'converges',
      'durable: true needs additions: true, because an edit that another has overwritten is missing, too',
      'Let each edit add its id, and write converges({ additions: true, durable: true }).',
    );
  // The last look at each state must come after that time.
  const untilLookMs = settleMs + LOOK_MAX_MS;
  const property = noteProperty({
    id,
    sentence: `The replicas have equal states after the faults${additions ? ', with each addition once' : ''}${durable ? ', also after a crash of its author' : ''}.`,
    checks: 'runs in which an edit reached another replica',
    needs: [],
    settleMs: untilLookMs,
    watch: (run) => new ConvergesWatch(run, { additions, durable, settleUs: untilLookMs * 1_000 }).watch,
  });
  return { ...property, checksInPauses: true };
}
