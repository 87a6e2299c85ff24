/** The fixes that fit a race of two requests, and what came of trying them. */

export interface Fixes {
  /** Sentences about what the steps of the race prove. */
  readonly facts: readonly string[];
  /** Empty: none fits. */
  readonly candidates: readonly Fix[];
}

export const fixKinds = ['unique-index', 'row-lock'] as const;
export const fixVerdicts = ['untried', 'helps', 'in-vain', 'undecided'] as const;

export interface Fix {
  readonly kind: (typeof fixKinds)[number];
  /** `a unique index on members (email)` */
  readonly name: string;
  /** What an index forbids from then on: `No two rows of members can ever have the same email.` */
  readonly rule?: string | undefined;
  /** A statement to run, or each read as it must become, with its line. */
  readonly statements: readonly { readonly text: string; readonly place?: string | undefined }[];
  readonly verdict: (typeof fixVerdicts)[number];
  /** The verdict in sentences. An untried fix has none. */
  readonly message?: string | undefined;
  /** Set if it helps, and one request then no longer succeeds. */
  readonly loser?: Loser | undefined;
  /** What a world needs to try it. */
  readonly change?: unknown;
}

export interface Loser {
  /** `A` or `B` */
  readonly request: string;
  readonly status: string;
  /** The error of the database that the program must handle: its code, or else its message. */
  readonly error?: string | undefined;
}

export function hasUntried({ candidates }: Fixes): boolean {
  return candidates.some(({ verdict }) => verdict === 'untried');
}
