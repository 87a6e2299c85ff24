/** For `show --emit script`: finds an existing account's values in a request, which become env variables. */
import type { Json } from '../../../../core/observe-requests.ts';
import { leavesOf } from '../../../../properties/backends/atomic/items.ts';
import { isPassword } from '../../../engine/secrets/secrecy.ts';
import { withValues } from '../../../programs/services/clients/references.ts';
import type { WholeResult } from '../../../programs/services/clients/whole-result.ts';
import type { Ops } from '../requests/walk-ops.ts';
import type { Account } from './accounts.ts';
import type { Exchange } from './exchanges.ts';
import { giversOf } from './givers.ts';
import type { FoundValue } from './request-values.ts';
import { freeName, nameOfVariable, type Variable } from './variables.ts';
import { responseOf, valuesAt } from './parts/values.mjs';

/** By the places of their calls in the walk. */
export type Results = readonly (Json | undefined)[];

export interface AccountValue {
  readonly variable: Variable;
  /**
   * - `sent`: the client has chosen it for this account.
   * - `likely`, `unlikely`: a response has given it, as in `Given`.
   */
  readonly how: 'sent' | 'likely' | 'unlikely';
}

/** A text of the sign-up or the login. */
interface Sent {
  readonly account: Account;
  readonly label: string;
  readonly value: string;
  /** It says whose request this is. A password does not: all accounts of a walk have the same. */
  readonly isName: boolean;
}

const NAME_LEAST = 6;

export class AccountValues {
  readonly #accounts: readonly Account[];
  readonly #sent: readonly Sent[];
  /** Each call that has made an account, as the repro has seen it. The rehearsal has other ids. */
  readonly #givers = new Map<Exchange, { readonly account: Account; readonly again: Exchange }>();
  readonly #variables = new Map<string, Variable>();

  /** @param again the results when the accounts were made for the rehearsal */
  constructor(accounts: readonly Account[], ops: Ops, results: Results, again: Results) {
    this.#accounts = accounts;
    this.#sent = accounts.flatMap((account) => sentFor(account, ops, results));
    for (const account of accounts)
      for (const place of account.steps) {
        const { f = '' } = ops.get(place) ?? {};
        this.#givers.set(exchangeOf(f, results[place]), { account, again: exchangeOf(f, again[place]) });
      }
  }

  /** @param all the values of its request */
  of(found: FoundValue, all: readonly FoundValue[], path: string): readonly AccountValue[] {
    const isNamed = (account: Account): boolean =>
      this.#sent.some((one) => one.account === account && one.isName && all.some(isSameAs(one)));
    const sent = this.#sent.find((one) => one.value === found.value && isNamed(one.account));
    if (sent !== undefined) return [{ how: 'sent', variable: this.#variable(sent) }];
    return giversOf(found, path, [...this.#givers.keys()]).flatMap(({ giver, place, isLikely }) => {
      const { account, again } = this.#givers.get(giver) ?? {};
      const [value] = again === undefined ? [] : valuesAt(again.response, place);
      if (account === undefined || !value) return [];
      const label = typeof place === 'string' ? (place.split('/').at(-1) ?? '') : found.label;
      return [{ how: isLikely ? 'likely' : 'unlikely', variable: this.#variable({ account, label, value }) }];
    });
  }

  #variable({ account, label, value }: Omit<Sent, 'isName'>): Variable {
    const number = this.#accounts.indexOf(account) + 1;
    return this.#variables.getOrInsertComputed(`${number} ${value}`, () => {
      const taken = [...this.#variables.values()].map(({ name }) => name);
      const name = freeName(nameOfVariable(`account_${number}_${label.replace(/^_+/, '')}`), taken, '_');
      return { name, value, about: `the ${label} of ${account.about}`, account };
    });
  }
}

/** A login without the cookies of its sign-up, which a script does not send. */
export function withoutOldCookies(login: Exchange, { steps }: Account, results: Results): Exchange {
  const old = steps.flatMap((place) => Object.entries(wholeOf(results[place]).cookies ?? {}));
  const isKept = (cookie: string): boolean => !old.some((pair) => pair.join('=') === cookie);
  const { http } = login.request;
  const headers = http.headers
    .map(
      ([name, text]) =>
        [name, name === 'cookie' ? text.split('; ').filter(isKept).join('; ') : text] as const,
    )
    .filter(([name, text]) => name !== 'cookie' || text !== '');
  return { ...login, request: { ...login.request, http: { ...http, headers } } };
}

function isSameAs({ value }: Sent): (found: FoundValue) => boolean {
  return (found) => found.value === value;
}

function sentFor(account: Account, ops: Ops, results: Results): readonly Sent[] {
  const textsOf = (place = -1): readonly { readonly label: string; readonly value: string }[] => {
    const body = JSON.stringify(withValues(ops.get(place)?.body ?? {}, results));
    return [...leavesOf(body)].flatMap(([path, value]) =>
      typeof value === 'string' && value !== '' ? [{ label: /\w*$/.exec(path)?.[0] ?? '', value }] : [],
    );
  };
  const plannedIn = (value: string): readonly number[] =>
    [...ops].flatMap(([place, op]) => (JSON.stringify(op).includes(JSON.stringify(value)) ? [place] : []));
  const isName = ({ label, value }: { readonly label: string; readonly value: string }): boolean =>
    !isPassword({ names: [label], value }) &&
    value.length >= NAME_LEAST &&
    plannedIn(value).every((place) => account.steps.includes(place));
  const isInserted = '$edit' in Object(ops.get(account.maker));
  // A word that only the plan of the login has is no secret, but such a thing as a grant type.
  const isOfForm = (value: string): boolean =>
    plannedIn(value).includes(account.login ?? -1) && !plannedIn(value).includes(account.maker);
  const ofLogin = textsOf(account.login).filter(
    ({ label, value }) => isInserted || isPassword({ names: [label], value }) || !isOfForm(value),
  );
  // Each made-up text has a number. A choice from a list has none.
  const ofSignUp = textsOf(account.maker).filter((one) => isName(one) && /\d/.test(one.value));
  return [...ofLogin, ...ofSignUp].map((one) => ({ ...one, account, isName: isName(one) }));
}

/** An edit has no response. So both it and a request get one from their result. */
function exchangeOf(route: string, result: Json | undefined): Exchange {
  const { body = null, headers = {}, cookies = {} } = wholeOf(result);
  const ofCookies = Object.entries(cookies).map((pair) => ['set-cookie', `${pair.join('=')};`] as const);
  const response = responseOf(200, [...Object.entries(headers), ...ofCookies], JSON.stringify(body));
  const empty = { method: 'POST', target: '', headers: [], body: '', host: 0, port: 0, isTls: false };
  return {
    request: { client: 0, route, call: route, http: { ...empty, version: 1 } },
    response,
    commits: [],
  };
}

export function wholeOf(result: Json | undefined): Partial<WholeResult> {
  return Object(result) as Partial<WholeResult>;
}
