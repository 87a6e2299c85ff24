/** Makes the calls that a search has found, in a client's program. Each may use earlier results. */
import type { Json } from '../../../../core/observe-requests.ts';
import { formatError } from '../../../../core/text/errors.ts';
import { blameSimulatorFor, type Guest } from '../../../../sim/programs/index.ts';
import { editRow, type ClientEdit } from './edit-row.ts';
import { listedError } from './graphql-errors.ts';
import { lowerCased, RouteError, type HttpCall, type HttpCalls, type HttpResponse } from './http-calls.ts';
import { lacksValue, withValues } from './references.ts';
import { fillIn } from './response-values.ts';
import { codesIn } from './whole-result.ts';

/** Changes an account in the database. Its result has the row as `body`. */
export interface EditCall {
  readonly $edit: ClientEdit & { readonly host: string };
  /** For people: `users.role = "admin"`. */
  readonly title: string;
}

/** Reads the latest mail to an address. Its result has `codes`. */
export interface MailCall {
  readonly $mail: { readonly host: string; readonly to: unknown };
}

/** Its result has the values that the scenario's own login has returned, as `body`. */
export interface LoginValuesCall {
  readonly $login: true;
}

/** The name of such a call. */
export const LOGIN_VALUES = 'read the values of the login';

/**
 * Calls the function of the option `prepare` of `discovered()`. Its result has the returned value as `body`.
 */
export interface PreparationCall {
  readonly $prepare: { readonly url: string; readonly headers: NonNullable<HttpCall['headers']> };
}

/** The status of such a call if the function cannot be loaded. An error of the function itself gives 400. */
export const NO_FUNCTION = 404;

/** Finds an export of the clients' module. */
type FunctionNamed = (name: string) => Promise<(fields: object) => unknown>;

export interface ChainStep {
  /** The number by which later steps refer to it. */
  readonly index: number;
  readonly op: { readonly f: string };
  /** A client makes it once, and again when its session has ended. */
  readonly isOfSession?: true;
}

/** A request, after all that it needs. */
export interface ChainCall {
  readonly $chain: readonly ChainStep[];
  /** The values for `{ $fresh: 0 }` and so on. */
  readonly fresh: readonly Json[];
}

type Aside = EditCall | MailCall | LoginValuesCall | PreparationCall;
type Call = Aside | ChainCall;

const SHOWN_MAX = 200;
const MAIL_LOOKS = 10;
const LOOK_US = 100_000;

export function isLinked(fields: object): fields is Call {
  return isAside(fields) || '$chain' in fields;
}

/**
 * Whether a call only prepares requests, and is not tested itself. It goes to the database, to the mailbox,
 * or to a function of the clients' module.
 */
export function isAside(op: unknown): op is Aside {
  return ['$edit', '$mail', '$login'].some((name) => name in Object(op)) || isPreparation(op);
}

export function isPreparation(op: unknown): op is PreparationCall {
  return '$prepare' in Object(op);
}

/** The titles of the edits in these calls, each once. */
export function editsIn(ops: readonly unknown[]): readonly string[] {
  const all = ops.flatMap((op) => (Object(op) as Partial<ChainCall>).$chain?.map((step) => step.op) ?? [op]);
  return [...new Set(all.flatMap((op) => ('$edit' in Object(op) ? [(op as EditCall).title] : [])))];
}

/** Whether it only makes a row that accounts share, such as a role. A real server has that row. */
export function isSharedEdit(op: unknown): boolean {
  return (Object(op) as Partial<EditCall>).$edit?.isShared === true;
}

export class LinkedCalls {
  readonly #client: Guest;
  readonly #http: HttpCalls;
  readonly #functionNamed: FunctionNamed;
  /** By the index of a step: its latest result. */
  #results: (Json | undefined)[] = [];

  constructor(client: Guest, http: HttpCalls, functionNamed: FunctionNamed) {
    this.#client = client;
    this.#http = http;
    this.#functionNamed = functionNamed;
  }

  send(name: string, call: Call): Promise<{ readonly status: number }> {
    return '$chain' in call ? this.#follow(call) : this.#aside(name, call);
  }

  /** @throws RouteError */
  async #follow({ $chain: steps, fresh }: ChainCall): Promise<{ status: number }> {
    const results = [...this.#results];
    const open = steps.filter(({ index, isOfSession }) => !isOfSession || results[index] === undefined);
    // A sign-up or a login that is the call's own work must leave the client's session as it is.
    const hasSession = steps.some(({ isOfSession }) => isOfSession);
    let status = 0;
    for (const [i, { index, op }] of open.entries()) {
      // A program may store a thing or send a mail only after its response.
      if (lacksValue({ ...op, after: null }, results))
        throw new RouteError(
          i === 0 ? 0 : -1,
          `${op.f} was not sent, because no response has given its values`,
        );
      const filled = fillIn<{ $fresh: number }>(op, '$fresh', ({ $fresh }) => fresh[$fresh]);
      const { f, ...fields } = withValues(filled, results) as HttpCall & { f: string };
      const response = await (isAside(fields) ? this.#aside(f, fields) : this.#http.send(f, fields));
      const { data } = response as HttpResponse;
      const body = (data as { readonly body?: Json }).body ?? '';
      ({ status } = response);
      if (status < 400 && listedError(body) === undefined) {
        results[index] = data;
        if (hasSession) this.#results[index] = data;
        continue;
      }
      // A user may have only one such thing, such as a profile. Then the earlier one will do.
      const isLast = i === open.length - 1;
      if (!isLast && status !== 401 && status < 500 && results[index] !== undefined) continue;
      // Some programs answer 500 to a user who has reached a limit. A new user has not.
      if (status === 401 || status >= 500) this.#results = [];
      const text = `${isLast ? '' : `${f}: `}status ${status} ${JSON.stringify(body).slice(0, SHOWN_MAX)}`;
      // Earlier requests of the call have had an effect, so its outcome is unknown.
      throw new RouteError(i === 0 ? status : -1, text);
    }
    return { status };
  }

  async #aside(name: string, call: Aside): Promise<HttpResponse> {
    if (isPreparation(call)) return this.#prepare(name, call);
    if ('$login' in call) return { status: 200, data: { body: this.#http.valuesOfLogin } };
    if ('$mail' in call) return { status: 200, data: { codes: codesIn(await this.#latestMail(call)) } };
    const { host, ...edit } = call.$edit;
    return { status: 200, data: { body: await editRow(this.#client, host, edit) } };
  }

  /** An error of the owner's function counts as a refused request, so that the search can report it. */
  async #prepare(name: string, { $prepare: { url, headers } }: PreparationCall): Promise<HttpResponse> {
    const prepare = await this.#functionNamed(name).catch((error: unknown) => formatError(error).message);
    if (typeof prepare === 'string') return { status: NO_FUNCTION, data: { body: prepare } };
    try {
      const made = await prepare({
        url,
        headers: { 'content-type': 'application/json', ...lowerCased(headers) },
      });
      return { status: 200, data: { body: JSON.parse(JSON.stringify(made ?? null)) as Json } };
    } catch (error) {
      blameSimulatorFor(this.#client, error);
      return { status: 400, data: { body: formatError(error).message } };
    }
  }

  /** A program may send its mail after its response. */
  async #latestMail({ $mail: { host, to } }: MailCall): Promise<string> {
    for (let looks = 0; looks < MAIL_LOOKS; looks += 1) {
      const { text } = await this.#http.download(
        `http://${host}/messages?to=${encodeURIComponent(String(to))}`,
      );
      const mail = (JSON.parse(text) as { readonly text: string; readonly html: string }[]).at(-1);
      if (mail !== undefined) return mail.text || mail.html;
      await new Promise<void>((resolve) => this.#client.work(LOOK_US, resolve));
    }
    return '';
  }
}
