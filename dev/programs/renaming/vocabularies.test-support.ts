/** The names that the author of each folder of programs was free to choose. */

export type Role = 'routes' | 'headers' | 'stubPaths' | 'stores' | 'fields';

export interface Vocabulary {
  /** Divided by spaces. `stores` are tables and keys, and `fields` also columns. A name has one role. */
  readonly names: { readonly [role in Role]: string };
  /** Text in which such a word means something else, and stays. */
  readonly kept: readonly RegExp[];
}

const inAll = [
  /'\.\/[\w.-]+'/g,
  /typeof \w+ === '\w+'/g,
  /user: 'app'/g,
  // The name of a scenario.
  /(?<=scenario\(\{\s+)name\b/g,
];
/** The table of programs in `scenarios.mjs`. */
const programNames = [/^ {2}[\w'-]+: \[/gm, /file: '[\w-]+'/g];

export const vocabularies = {
  parties: {
    names: {
      routes: 'add change open reward look accept addAndChange',
      headers: 'authorization',
      stubPaths: 'invitations prices reports copies',
      stores: `fees taxes migrations events accounts sheets history numbers invoices demoted orders bills lock
        waiting friends used bin notes menu banned seen note held states seeded stock charges sweeps changed`,
      fields: `id user to price name tea coffee result left state isFriend isNew cents kind about visits
        duration budget took backend number order_id`,
    },
    // The two drinks are values: their lengths are their prices.
    kept: [...inAll, ...programNames, /queue\.add/g, /\['tea', 'coffee'\]/g],
  },
  names: {
    names: {
      routes: 'add change look deliver',
      headers: 'x-auth',
      stubPaths: 'graphql charges',
      stores: `fees tariffs paid event handled people teams greeting vouchers loads rate sheet balance savings
        seat orders lines counter invoices`,
      fields: 'id user cents bill purchase tickets sold handle address result receipt former editor',
    },
    kept: [...inAll, ...programNames],
  },
  layers: {
    names: {
      routes: 'invite book count visit cancel redeem enter publish order look',
      headers: 'authorization',
      stubPaths: '',
      stores: 'invited booked visits cancelled redeemed entered page index orders due',
      fields: 'name token ticket',
    },
    kept: inAll,
  },
} satisfies { readonly [folder: string]: Vocabulary };

export type Folder = keyof typeof vocabularies;
