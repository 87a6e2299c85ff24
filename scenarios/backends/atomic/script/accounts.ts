/**
 * A script from `show --emit script` can neither edit a database nor read mail. So it asks its user for each
 * account that the simulation set up in such a way, and begins with that account's login.
 */
import { editsIn, isAside, isSharedEdit } from '../../../programs/services/clients/linked-calls.ts';
import { referencesIn } from '../../../programs/services/clients/references.ts';
import { neededBy, type Op, type Ops } from '../requests/walk-ops.ts';

/** Its numbers are places in the whole walk. */
export interface Account {
  /** Its sign-up, or the edit that inserts it. */
  readonly maker: number;
  /** The calls that only serve it, from its maker on. A script sends none of them. */
  readonly steps: readonly number[];
  /** Undefined: the walk has none, or the sign-up gives the token. */
  readonly login: number | undefined;
  /** `an account with users.role = "admin"` */
  readonly about: string;
}

export function accountsIn(ops: Ops): readonly Account[] {
  const asides = [...ops.keys()].filter((place) => isOfAccount(ops.get(place)));
  const makers = new Set(asides.map((place) => makerOf(place, ops)));
  return [...makers].flatMap((maker) => {
    const own = asides.filter((place) => makerOf(place, ops) === maker);
    const edits = own.filter((place) => !isMail(ops.get(place)));
    const login = loginOf(maker, edits.at(-1) ?? own[0] ?? maker, ops);
    const end = login ?? (edits.at(-1) ?? -1) + 1;
    const steps = [...ops.keys()].filter((place) => place < end && neededBy([place], ops).includes(maker));
    const hasMail = steps.some((place) => isMail(ops.get(place)));
    if (edits.length === 0 && !hasMail) return [];
    const account = { maker, steps, login };
    return [{ ...account, about: aboutOf(account, ops) }];
  });
}

function aboutOf({ maker, steps, login = -1 }: Omit<Account, 'about'>, ops: Ops): string {
  const own = steps.map((place) => ops.get(place) ?? {});
  // The title of an insert tells how the simulation got the account. Only its fields concern the user.
  const titles = editsIn(own)
    .map((title) => title.replace(/^a new row in \S+( with )?/, ''))
    .filter((title) => title !== '');
  const traits = [...titles, ...(own.some(isMail) ? ['a confirmed address'] : [])];
  const usual = [maker, login].map((place) => ops.get(place)?.f);
  const routes = own
    .filter((op) => !isAside(op) && !referencesIn(op).some((giver) => isMail(ops.get(giver))))
    .flatMap(({ f = '' }) => (usual.includes(f) || f.startsWith('GET ') ? [] : [f]));
  return [
    'an account',
    ...(traits.length > 0 ? [`with ${traits.join(' and ')}`] : []),
    ...(routes.length > 0 ? [`that has been through ${[...new Set(routes)].join(' and ')}`] : []),
  ].join(' ');
}

function isOfAccount(op: unknown): boolean {
  return isMail(op) || ('$edit' in Object(op) && !isSharedEdit(op));
}

export function isMail(op: unknown): boolean {
  return '$mail' in Object(op);
}

/** An edit comes `after` the call that has made its row. A row that joins an account with a role has none. */
function makerOf(place: number, ops: Ops): number {
  const op = ops.get(place);
  if (!isAside(op)) return place;
  const isOwn = (one: number): boolean => !isSharedEdit(ops.get(one));
  const before = referencesIn(ops.get(place)?.after ?? null).find(isOwn);
  if (before !== undefined) return makerOf(before, ops);
  return neededBy([place], ops).find(isOwn) ?? place;
}

/** A login sends values of the maker, and later requests have its result in a header. */
function loginOf(maker: number, after: number, ops: Ops): number | undefined {
  const inHeaders = [...ops.values()].flatMap(({ headers = null }) => referencesIn(headers));
  const routes = new Set(inHeaders.map((place) => ops.get(place)?.f));
  const hasSession = ({ headers = null }: Op): boolean =>
    referencesIn(headers).some((place) => place !== maker && neededBy([place], ops).includes(maker));
  const possible = [...ops].filter(([place, op]) => {
    const givers = referencesIn(op.body ?? null);
    const hasCode = givers.some((giver) => isMail(ops.get(giver)));
    const namesIt = givers.some((giver) => makerOf(giver, ops) === maker);
    return place > after && namesIt && !hasCode && !hasSession(op);
  });
  const known = possible.find(([, { f }]) => routes.has(f));
  // The walk of a repro may end before any request has used a login.
  return (known ?? possible.find(([, { headers }]) => headers === undefined))?.[0];
}
