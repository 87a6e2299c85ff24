/** How `init app` finds that a project needs a server, and points the project at it. */

/** The signs by which a project shows that it uses a server. */
export interface Signs {
  /** `RabbitMQ` */
  readonly title: string;
  /** Matches the name of an image in a compose file, without its registry and tag. */
  readonly image: RegExp;
  /** Matches the names of its clients on npm. */
  readonly package: RegExp;
  /** Matches the scheme of its URLs. */
  readonly scheme: RegExp;
  readonly port?: number;
}

export interface Detection extends Signs {
  /**
   * The kind of data decides the server's place in the scenario, and whether migrations and seed scripts run
   * for it.
   */
  readonly holds: 'tables' | 'documents' | 'keys' | 'mail';
  /** Matches the upper-case names of the variables that configure it. */
  readonly variable: RegExp;
  /** The name of its service if no compose file has one. */
  readonly host: string;
  readonly port: number;

  /**
   * The variables that match this cannot mean another server. With an address, they prove that it is used.
   */
  readonly ownVariable?: RegExp;
  /** Matches variables that switch on another way to run it, and that a run leaves unset. */
  readonly unwantedVariable?: RegExp;
  /** Matches code that uses it although `package.json` names no client. */
  readonly inCode?: RegExp;
  /** Matches its error for a table or a column that it lacks. A group has the name. */
  readonly missingError?: RegExp;
  /** Matches the shape of a request that removes a whole table or database. */
  readonly dropping?: RegExp;
  /** Matches its error for a wrong or missing login. */
  readonly loginError?: RegExp;
  /** The packages that Stormglass needs to run it. */
  readonly needs?: readonly string[];
  /** Tools that apply its migrations, each with the words that apply all of them. */
  readonly migrationTools?: { readonly [tool: string]: readonly string[] };
  /**
   * - `user`: clients need a user, a password and a database, and it accepts any.
   * - `one-password`: it has one password for all clients, or none.
   * - `if-asked`: clients log in only if they have a password.
   */
  readonly login?: 'user' | 'one-password' | 'if-asked';
  /** The variables of its container that hold more arguments for its command. */
  readonly argumentVariables?: readonly string[];
  /** Matches the word that starts it in a command. */
  readonly program?: RegExp;
  /** The option that is followed by `name=value`. */
  readonly settingOption?: string;
  /** Matches the options of its command that mean nothing to a run: addresses, folders, logs and logins. */
  readonly needlessArgument?: RegExp;
  /** Images that add something to it. `needs`: the package that brings this to a run. */
  readonly images?: readonly { readonly image: RegExp; readonly adds: string; readonly needs?: string }[];
  /** Matches the images of its connection pools, and says which mistakes need one to show. */
  readonly pool?: { readonly image: RegExp; readonly hides: string };

  /** The URL for a run. Default: `NAME://`, then the parts in their order. */
  urlOf?(parts: UrlForRun): string;
  /** The value for a run of one of its variables that holds no address. Default: the given one. */
  valueFor?(name: string, value: string | null): string | null;
  /** The options of its function in the scenario. */
  optionsOf?(found: FoundSettings): ServerOptions;
}

/** Each part has its signs, or is empty: `https://`, `ann:secret@`, `db:1234`, `/shop`, `?a=1`. */
export interface UrlForRun {
  readonly scheme: string;
  readonly login: string;
  readonly address: string;
  readonly path: string;
  readonly query: string;
  /** The command of the server's container, if it has one. */
  readonly words: readonly string[];
}

/** An option of a command. Its name has its dashes. */
export interface Argument {
  readonly name: string;
  readonly value: string;
}

export interface FoundSettings {
  /** Takes these from the command of its container. A note names those that nobody takes. */
  take(isWanted: (argument: Argument) => boolean): readonly Argument[];
  /** Only for the login `one-password`. */
  readonly password: string | undefined;
  /** Passwords by user, if variables name one. */
  readonly users: { readonly [user: string]: string };
}

export interface ServerOptions {
  readonly [option: string]: string | number | boolean | { readonly [name: string]: string };
}
