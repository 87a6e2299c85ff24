/**
 * `init app` knows these facts about an application. They include no secret. Paths are relative to the
 * project.
 */
import type { ServerOptions } from '../../../sim/programs/servers/index.ts';
import type { Copy } from '../../programs/project/dockerfile.ts';
import type { Variables } from '../../programs/project/env-files.ts';
import type { PackageManager } from '../../programs/project/manifest.ts';
import type { StartCandidate } from './read-app.ts';
import type { ServerKind } from './server-kinds.ts';
import type { Step } from '../../programs/project/steps.ts';
import type { Stopping } from './stopping.ts';

export type Values = ReadonlyMap<string, string>;

/** All that the tries choose. The `App` follows from it and from the files of the project. */
export interface Guess {
  readonly start: StartCandidate;
  /** They replace those of the files. Null: unset. */
  readonly values: Variables;
  /** Servers that no file names. */
  readonly kinds: readonly ServerKind[];
  /** The hosts and the paths that the files name, and that the scenario does not use. */
  readonly leftOut: readonly string[];
  readonly addons: readonly string[];
  readonly setUp: readonly SetUpPart[];
  /** Servers that have one password for all clients get none. */
  readonly hasNoPasswords?: boolean;
  /** The program cannot start twice on one database. */
  readonly isSingle?: boolean;
  readonly port?: number | undefined;
  /** Set if the program needs `localhost.cjs`. It has the ports that no file names. */
  readonly forwarded?: readonly Forwarded[];
}

/** A path for the option `schema`, or a job. With neither, it is the application itself. */
export interface SetUpPart {
  readonly title: string;
  readonly schema?: string;
  readonly step?: Step;
  readonly file?: AppFile;
  /** The application has these variables only as a job. */
  readonly env?: Values;
}

export interface AppFile {
  readonly path: string;
  readonly about: string;
  readonly text: string;
}

export interface AppServer {
  /** The name of its function in the scenario, and its name for people. */
  readonly kind: string;
  readonly title: string;
  readonly host: string;
  readonly options: ServerOptions;
  readonly schema: readonly string[];
  /** The variables that hold its address. */
  readonly variables: readonly string[];
}

/** A host that stands in for an outside API. */
export interface AppStub {
  readonly host: string;
  /** The variables that hold its address. */
  readonly variables: readonly string[];
}

export interface AppProgram {
  readonly run: string;
  readonly args: readonly string[];
  /** Where its variables differ from those of the application. */
  readonly env: Values;
  readonly stopping?: Stopping['options'] | undefined;
}

/** A port of localhost, and where it leads. */
export interface Forwarded {
  readonly from: number;
  readonly host: string;
  readonly port: number;
}

export interface App {
  readonly name: string;
  /** The files that told most. */
  readonly read: readonly string[];
  readonly env: Values;
  /** Variables whose values are not known. */
  readonly open: readonly string[];
  readonly servers: readonly AppServer[];
  readonly stubs: readonly AppStub[];
  readonly main: AppProgram & { readonly host: string; readonly from: string };
  readonly replicas: 1 | 2;
  readonly workers: readonly (AppProgram & { readonly host: string })[];
  /** `http://api:3000` */
  readonly url: string;
  readonly ready: string | true;
  /** The command that runs the project's API tests, if it has any. */
  readonly apiTests: string | undefined;
  readonly setUpFiles: readonly AppFile[];
  /** Undefined if the application needs no help with localhost. */
  readonly forwarded: readonly Forwarded[] | undefined;
  /** The server to which the stand-in for the mailer sends. Undefined: it has none. */
  readonly mailbox: { readonly host: string; readonly port: number } | undefined;
  /** The files that the image renames. */
  readonly copies: readonly Copy[];
  readonly setup: readonly (AppProgram & { readonly ready?: true })[];
  /** A replacement is a package, or a file beside the scenario. */
  readonly modules: Values;
  readonly addons: readonly string[];
  readonly node: number;
  readonly manager: PackageManager;
  /** A run needs these packages, and the project lacks them. */
  readonly missingPackages: readonly string[];
  /** Commands that make files which a run needs. */
  readonly builds: readonly { readonly command: string; readonly isDone: boolean }[];
  /** The notes say what could not be used, and what to do. */
  readonly notes: readonly string[];
}
