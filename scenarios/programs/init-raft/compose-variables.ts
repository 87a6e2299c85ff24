/**
 * The values that Compose takes from `.env` and from private `env_file`s. They may be secrets, so `init raft`
 * must not write them into the scenario. While the project is read, a placeholder called a *mark* stands for
 * each of them. In the end, each mark becomes `${NAME}`.
 */
import { posix, resolve } from 'node:path';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { noteIfSecret } from '../../engine/secrets/sources.ts';
import type { VariableSource } from '../project/compose.ts';
import { merged, readEnvFile, variablesIn, type Grammar, type Variables } from '../project/env-files.ts';
import { literally } from '../project/env-quoting.ts';
import type { Project } from '../project/project.ts';
import type { Start } from './start-lines.ts';

const exampleFiles = ['.env.example', '.env.sample', '.env.template'];
/** The number of a marked value, between two characters of Unicode's private use area. */
const marks = /\uE001(\d+)\uE002/g;

interface Marked {
  readonly name: string;
  readonly value: string;
  /** It is from an `env_file`, and not from `.env`. */
  readonly isOfHost: boolean;
}

export class ComposeVariables implements VariableSource {
  readonly #project: Project;
  readonly #dotEnv: string | undefined;
  readonly #values: ReadonlyMap<string, string>;
  /** The values of files such as `.env.example`, which are used if there is no `.env`. */
  readonly #examples: Variables;
  readonly #marked: Marked[] = [];
  /** The private `env_file`s that take a value from `.env`. */
  readonly #needDotEnv = new Set<string>();

  /** @param composeFile the first one. @throws InputError BAD_PROJECT_FILE */
  constructor(project: Project, composeFile: string) {
    const folders = [posix.dirname(project.shortest(composeFile)), '.'];
    const existing = (names: readonly string[]): string[] =>
      folders.flatMap((at) => names.map((name) => posix.join(at, name))).filter((path) => project.has(path));
    const [dotEnv] = existing(['.env']);
    const examples = dotEnv === undefined ? existing(exampleFiles) : [];
    if (dotEnv !== undefined) noteIfSecret(slashed(resolve(project.root, dotEnv)));
    this.#project = project;
    this.#dotEnv = dotEnv;
    this.#values = dotEnv === undefined ? new Map() : variablesIn(dotEnv, project.read(dotEnv), 'compose');
    this.#examples = merged(...examples.map((file) => readEnvFile(project, file, 'compose')));
  }

  /** Names of hosts, addresses and paths cannot wait until the scenario is loaded, so they get no mark. */
  valueOf(name: string, isForProgram = false): string | undefined {
    const value = this.#values.get(name);
    if (value === undefined) return this.#examples.get(name) ?? undefined;
    return isForProgram ? this.#mark({ name, value, isOfHost: false }) : value;
  }

  passed(name: string): string | undefined {
    return this.valueOf(name, true);
  }

  read(path: string, grammar: Grammar): Variables {
    const isPrivate = this.#project.isPrivate(path);
    const outer = (name: string): string | undefined => {
      if (!this.#values.has(name)) return undefined;
      if (isPrivate) this.#needDotEnv.add(this.#project.shortest(path));
      return this.valueOf(name, !isPrivate);
    };
    const variables = variablesIn(path, this.#project.read(path), grammar, outer);
    if (!isPrivate) return variables;
    return new Map(
      [...variables].map(([name, value]) => [name, this.#mark({ name, value, isOfHost: true })]),
    );
  }

  /** The text with its real values. */
  resolved(text: string): string {
    return text.replace(marks, (_, number: string) => this.#marked[Number(number)]!.value);
  }

  /** The text for a message, with `${NAME}` for each private value. */
  named(text: string): string {
    return text.replace(marks, (_, number: string) => `\${${this.#marked[Number(number)]!.name}}`);
  }

  /** The programs without marks, and the option of `raftScenario()` that they then need. */
  unmarked(given: readonly Start[]): { starts: readonly Start[]; interpolateFrom?: readonly string[] } {
    const starts = given.map((start) => this.#withoutValuesOfFiles(start));
    const used = starts.flatMap(({ env, args }) => [...Object.values(env), ...args]).flatMap(this.#marksIn);
    const envFiles = starts.flatMap((start) => start.envFiles);
    if (used.length + envFiles.length === 0) return { starts };
    const needsDotEnv =
      used.some(({ isOfHost }) => !isOfHost) || envFiles.some((file) => this.#needDotEnv.has(file));
    return {
      starts: starts.map(({ env, args, ...start }) => ({
        ...start,
        args: args.map((text) => this.#template(text)),
        env: Object.fromEntries(Object.entries(env).map(([name, text]) => [name, this.#template(text)])),
      })),
      interpolateFrom: needsDotEnv && this.#dotEnv !== undefined ? [this.#dotEnv] : [],
    };
  }

  /** An empty value gets no mark, because `${NAME:-default}` has to see that it is empty. */
  #mark(marked: Marked): string {
    return marked.value === '' ? '' : `\uE001${this.#marked.push(marked) - 1}\uE002`;
  }

  readonly #marksIn = (text: string): Marked[] =>
    [...text.matchAll(marks)].map(([, number]) => this.#marked[Number(number)]!);

  /** Removes the variables that come unchanged from a private `env_file`. The host reads those itself. */
  #withoutValuesOfFiles(start: Start): Start {
    const isFromFile = (name: string, text: string): boolean =>
      this.#marksIn(text).some(
        (one) => one.isOfHost && one.name === name && one.value === this.resolved(text),
      );
    const own = Object.entries(start.env).filter(([name, text]) => !isFromFile(name, text));
    return { ...start, env: Object.fromEntries(own.map(([name, text]) => [this.resolved(name), text])) };
  }

  #template(text: string): string {
    return literally(text).replace(marks, (_, number: string) => {
      const { name, value } = this.#marked[Number(number)]!;
      // `${NAME}` would get the other value, which `.env` has for that name.
      const isShadowed = (this.#values.get(name) ?? value) !== value;
      return isShadowed ? literally(value) : `\${${name}}`;
    });
  }
}
