/** Programs make these notes with `raft`, `lock` and `barrier`. Null means that they gave no value. */

export type CommandFacts = {
  /** As JSON with sorted keys. Two forms of one command may have different texts. */
  command: string | null;
  /** Comparisons use this in place of `command`, which may lose something, such as the type of a bigint. */
  exact?: string | undefined;
};

export type EntryFacts = { index: number; term: number } & CommandFacts;

export type RaftNote = { group: string | null } & (
  | { name: 'raft.leads'; term: number }
  | { name: 'raft.voted'; term: number; candidate: string }
  | { name: 'raft.appended'; entries: readonly EntryFacts[] }
  | { name: 'raft.recovered'; entries: readonly EntryFacts[] }
  | { name: 'raft.truncated'; from: number }
  | ({ name: 'raft.applied'; index: number; term: number | null } & CommandFacts)
);

/** `token`: its digits, because it may be too large for a number. `waitedUs`: the time since the request. */
export type LockNote = { lock: string } & (
  | {
      name: 'lock.acquired';
      holder: string | null;
      token: string | null;
      ttlUs: number | null;
      waitedUs: number | null;
      /** These three are absent if the program gave no value. */
      permits?: number;
      shared?: true;
      reentrant?: true;
    }
  | { name: 'lock.releasing'; holder: string | null }
  | { name: 'lock.released'; holder: string | null }
  | { name: 'lock.written'; token: string; resource: string | null; waitedUs: number | null }
);

export type BarrierNote = { barrier: string; generation: number; participant: string | null } & (
  | { name: 'barrier.arriving'; parties: number }
  | { name: 'barrier.arrived'; parties: number }
  | { name: 'barrier.released' }
);

export type NoteName = (RaftNote | LockNote | BarrierNote)['name'];

export type ProtocolNote =
  | RaftNote
  | LockNote
  | BarrierNote
  /** The function `of` got a wrong argument. */
  | { name: 'invalid'; of: NoteName; problem: string };

export type NoteNamed<N extends NoteName> = Extract<ProtocolNote, { name: N }>;
