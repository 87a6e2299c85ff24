/** Makes the programs of a scenario from the steps of commands: their files, arguments and variables. */
import { pointAtHosts, type Self } from './addresses.ts';
import type { AppProgram, Forwarded } from './app.ts';
import type { Container } from './compose.ts';
import type { Copy } from './dockerfile.ts';
import { merged, type Variables } from './env-files.ts';
import { environmentOf, type Environment } from './environment.ts';
import { neededByCode } from './given-variables.ts';
import { imageFile, renamedSettings } from './image-files.ts';
import { findLocalhost, forwardedPorts, localhostFile } from './localhost.ts';
import { packagesOf, type Manifest } from './manifest.ts';
import { fileOfTool, plainTool, sourceOf } from './program-files.ts';
import type { Programs } from './programs.ts';
import type { Project } from './project.ts';
import { findPort } from './routes.ts';
import { Secrets } from './secrets.ts';
import { serverOfUrl } from './server-kinds.ts';
import { commandWords, type Server } from './servers.ts';
import type { Sources } from './sources.ts';
import type { Step } from './steps.ts';

export interface Found {
  readonly project: Project;
  readonly manifest: Manifest;
  readonly sources: Sources;
  readonly programs: Programs;
  readonly containers: readonly Container[];
  readonly servers: readonly Server[];
  readonly given: Variables;
  /** Made-up values for those of the user's own files. */
  readonly standIns: Variables;
  /** Where the scenario will be. */
  readonly folder: string;
}

export class Launcher {
  /** All programs share this environment. */
  readonly environment: Environment;
  readonly url: string;
  /** Undefined if the application needs no help with localhost. */
  readonly forwarded: readonly Forwarded[] | undefined;
  readonly copies: readonly Copy[];
  readonly #found: Found;
  readonly #self: Self;
  readonly #secrets: Secrets;
  readonly #variables: Map<string, string | null>;
  readonly #whyLocalhost: string | undefined;
  readonly #uninstalled = new Set<string>();

  constructor(found: Found) {
    const { sources, programs, containers, servers, given, folder } = found;
    const { port, variable } = findPort(programs, given, sources);
    const { aliases = [], ports = [] } = programs.main.container ?? {};
    const published = ports.filter(({ target }) => target === port).map((one) => one.published);
    this.#found = found;
    this.#self = { host: 'api', port, aliases, ports: [port, ...published] };
    this.url = `http://api:${port}`;
    this.#variables = merged(given, neededByCode(sources, given, servers));
    if (variable !== undefined) this.#variables.set(variable, port);
    this.#secrets = new Secrets(new Set(servers.map(({ host }) => host)));
    const { reached, values } = this.#environmentOf(this.#variables);
    // The secrets of other containers may also stand in a variable or an argument of the application.
    for (const { env } of containers)
      for (const [name, value] of env) if (value) this.#secrets.concealed(name, value);
    for (const server of servers) this.#secrets.concealedArguments(commandWords(server));
    this.#whyLocalhost = findLocalhost(found, reached, values);
    this.forwarded = this.#whyLocalhost === undefined ? undefined : forwardedPorts(servers);
    this.copies = renamedSettings(found.project, programs);
    const preloads = [
      ...(this.copies.length > 0 ? [`--require ./${folder}/${imageFile}`] : []),
      ...(looksForCompiler(found) ? ['--require ts-node/register'] : []),
      ...(this.forwarded ? [`--require ./${folder}/${localhostFile}`] : []),
    ];
    if (preloads.length > 0) this.#variables.set('NODE_OPTIONS', this.#nodeOptions(preloads));
    this.environment = this.#environmentOf(this.#variables);
  }

  /** Whether a setting holds a secret, by its name or by its value. */
  isSecret(name: string, value: string): boolean {
    return this.#secrets.withoutKnown(this.#secrets.concealed(name, value)) !== value;
  }

  /** @param own the variables of its container */
  programOf(step: Step, own: Variables = new Map()): AppProgram {
    const { project, manifest } = this.#found;
    const variables = merged(step.loaded, this.#variables, own, step.env);
    variables.set('NODE_OPTIONS', this.#nodeOptions(step.preloads) || null).delete('NODE_ENV');
    const { values } = this.#environmentOf(variables);
    const file = step.file ?? fileOfTool(project, manifest, step.tool!);
    if (file === undefined) this.#uninstalled.add(step.tool!);
    return {
      run: file ?? `node_modules/.bin/${plainTool(step.tool!)}`,
      args: this.#secrets.concealedArguments(argumentsOf(project, step).map((word) => this.#pointed(word))),
      env: new Map([...values].filter(([name, value]) => this.environment.values.get(name) !== value)),
    };
  }

  /** An argument may hold the URL of a server. */
  #pointed(word: string): string {
    return word.replace(/\b[a-z][\w+]*:\/\/.*/, (url) => {
      if (serverOfUrl(url) === undefined) return url;
      const { variables } = pointAtHosts(new Map([['URL', url]]), this.#found.servers, this.#self);
      return variables.get('URL') ?? url;
    });
  }

  /** Call it after all programs are made. */
  notes(): string[] {
    const { open } = this.environment;
    return [
      ...(this.#whyLocalhost === undefined
        ? []
        : [
            `${this.#whyLocalhost} In a run, each program has a host of its own. So ${localhostFile} leads localhost to the right one.`,
          ]),
      ...[...this.#uninstalled].map(
        (tool) =>
          `The command ${tool} is not installed. Install the project's packages, and check its path in the scenario.`,
      ),
      ...(open.length === 0
        ? []
        : [
            `These variables have no known value: ${open.join(', ')}. Give those that the application needs in env. The scenario hides .env from it.`,
          ]),
    ];
  }

  #environmentOf(variables: Variables): Environment {
    return environmentOf(variables, this.#found.servers, this.#self, this.#secrets, this.#found.standIns);
  }

  #nodeOptions(more: readonly string[]): string {
    return [this.#variables.get('NODE_OPTIONS'), ...more].filter(Boolean).join(' ');
  }
}

/**
 * Some packages load the project's TypeScript only under ts-node. In a run, the preload of ts-node only marks
 * the process.
 */
function looksForCompiler({ manifest, programs }: Found): boolean {
  const looking =
    /^(typeorm-(extension|seeding)|@mikro-orm\/core|@fastify\/autoload|fastify-(autoload|cli))$/;
  return /ts$/.test(programs.main.step.file ?? '') && packagesOf(manifest).some((name) => looking.test(name));
}

function argumentsOf(project: Project, { tool, args }: Step): string[] {
  if (tool === 'next' && args[0] === 'dev') return ['start'];
  const words = args
    .filter((word) => !/^(--watch|-w)$/.test(word))
    .map((word) => (/^[^-].*\.[cm]?js$/.test(word) ? (sourceOf(project, word) ?? word) : word));
  // Fastify's default is localhost, which no other host reaches.
  return tool === 'fastify' ? [words[0]!, '--address', '0.0.0.0', ...words.slice(1)] : words;
}
