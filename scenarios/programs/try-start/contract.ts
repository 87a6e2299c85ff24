/** The input and the result of one try. Both are plain data, because a try runs in another thread. */
import type { ServerOptions } from '../../../sim/programs/servers/index.ts';
import type { SetupJob } from '../services/service.ts';

/** Paths are absolute. */
export interface TryOrder {
  /** The folder of the scenario. */
  readonly from: string;
  readonly node: number;
  readonly servers: readonly {
    readonly kind: string;
    readonly host: string;
    readonly options: ServerOptions;
    readonly schema: readonly string[];
  }[];
  readonly stubs: readonly { readonly host: string; readonly file: string }[];
  /** They start one after another. One of them is the server. */
  readonly programs: readonly TriedProgram[];
  /**
   * At the end the server gets a GET for each, and some requests for its routes. Many programs connect only
   * when they need to.
   */
  readonly paths: readonly string[];
  /** Set: the try only logs in. Its result has nothing but `login`. */
  readonly login?: LoginOrder;
}

export interface LoginOrder {
  /** As the options `url` and `only` of `discovered()`. */
  readonly url: string;
  readonly routes: readonly string[];
}

/** The routes that a server has added, in their order. */
export interface TriedRouter {
  /** For people: `Express`. */
  readonly frameworks: readonly string[];
  readonly routes: readonly TriedRoute[];
}

export interface TriedRoute {
  /** In upper case. */
  readonly method: string;
  /** With all prefixes: `/api/users/{id}`. */
  readonly path: string;
  /** The name of an operation of GraphQL. Many share one path. */
  readonly operation?: string;
  /** A query of GraphQL only reads, although it is a POST. */
  readonly isQuery?: true;
}

export interface SeenLogin {
  /** The routes of the sign-up and the login. Empty: no login has worked. */
  readonly entrances: readonly string[];
  /** Each route that has failed and never worked, with its error: `POST /login: 500 No key`. */
  readonly errors: readonly string[];
  /** The variables that the programs have read, set or not. */
  readonly variables: readonly string[];
}

export interface TriedProgram extends SetupJob {
  readonly name: string;
  /** A job must end, the server must listen, and a worker must stay alive. */
  readonly role: 'job' | 'server' | 'worker';
}

export interface TryResult {
  /** Those that got their turn. */
  readonly programs: readonly SeenProgram[];
  /** Null: each program has done what its role asks for. */
  readonly failure: Failure | null;
  readonly responses: readonly SeenResponse[];
  /** Missing: the server has not got as far as its requests. */
  readonly router?: RouterSummary;
  /** At the end: `public.users.name`. */
  readonly columns: readonly string[];
  /** The names of the indexes, constraints and triggers. */
  readonly rules: readonly string[];
  /** Missing: the try had no such order, or its search could not run. */
  readonly login?: SeenLogin;
}

export interface RouterSummary {
  /** For people: `Express`. Empty: the framework is unknown. */
  readonly frameworks: readonly string[];
  /** The number of its routes, and of those among them whose method writes. */
  readonly routes: number;
  readonly writes: number;
  /** The routes that may be a sign-up or a login, and a few that may need one. Empty: it has no login. */
  readonly ofLogin: readonly string[];
}

export interface Failure {
  /** The name of the program. Undefined: the try has failed before the first one started. */
  readonly program: string | undefined;
  /** The first line has the cause. */
  readonly lines: readonly string[];
  /** The simulator has ended the try, and not the program. */
  readonly isRefusal: boolean;
  /** The program had no error, but it did not do what its role asks for. */
  readonly isIdle?: boolean;
}

export interface SeenProgram {
  readonly name: string;
  /** The TCP ports on which it listened. Those that the system chose are left out. */
  readonly ports: readonly number[];
  /** The variables that it read, set or not. The latest read comes last. */
  readonly variables: readonly string[];
  /** The built-in servers that accepted its connection and its login. */
  readonly reached: readonly string[];
  readonly refusedLogins: readonly string[];
  /** The unknown hosts and the closed ports that it asked for: `cache`, `localhost:6379`. */
  readonly unreachable: readonly string[];
  /** The packages whose native addons it was not allowed to load. */
  readonly addons: readonly string[];
  /** The tables and columns that it asked for, and that do not exist in the end. */
  readonly missing: readonly string[];
  /** The number of columns that it added before any request, and of its statements that wrote rows. */
  readonly newColumns: number;
  readonly writes: number;
  /** It has dropped tables or collections before any request. */
  readonly dropsAtStart: boolean;
  readonly printed: readonly string[];
}

export interface SeenResponse {
  readonly port: number;
  readonly path: string;
  /** `refused`: the port is closed to other hosts. `crash`: the try has ended, and `text` says why. */
  readonly status: number | 'refused' | 'none' | 'crash';
  /** The beginning of its body. */
  readonly text: string;
}
