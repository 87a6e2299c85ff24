/** For `init app`: turns a parsed command into a program of the scenario: file, arguments and variables. */
import { pointAtHosts, type Self } from './environment/addresses.ts';
import type { AppProgram, Forwarded, Guess } from './app.ts';
import type { Copy } from '../../programs/project/dockerfile.ts';
import { merged, type Variables } from '../../programs/project/env-files.ts';
import { environmentOf, type Environment } from './environment/environment.ts';
import { namedByCode } from './environment/given-variables.ts';
import { imageFile, renamedSettings } from './image-files.ts';
import { forwardedPorts, localhostFile } from './localhost.ts';
import { packagesOf } from '../../programs/project/manifest.ts';
import { fileOfTool, plainTool, sourceOf } from '../../programs/project/program-files.ts';
import type { Project } from '../../programs/project/project.ts';
import type { Reading } from './read-app.ts';
import { likelyPort } from './routes.ts';
import { Secrets } from './environment/secrets.ts';
import { serverOfUrl } from './server-kinds.ts';
import { commandWords, type Server } from './servers.ts';
import type { Step } from '../../programs/project/steps.ts';

export class Launcher {
  /** All programs share this environment. */
  readonly environment: Environment;
  readonly url: string;
  /** Undefined if the application needs no help with localhost. */
  readonly forwarded: readonly Forwarded[] | undefined;
  readonly copies: readonly Copy[];
  readonly #reading: Reading;
  readonly #guess: Guess;
  readonly #servers: readonly Server[];
  readonly #self: Self;
  readonly #secrets: Secrets;
  readonly #variables: Map<string, string | null>;

  constructor(reading: Reading, guess: Guess, servers: readonly Server[]) {
    const { project, sources, containers, folder } = reading;
    const { start: programs } = guess;
    const { given } = programs;
    const likely = likelyPort(programs, merged(sources.variables, given));
    const port = String(guess.port ?? likely);
    const { aliases = [], ports = [] } = programs.main.container ?? {};
    const published = ports.filter(({ target }) => target === port).map((one) => one.published);
    this.#reading = reading;
    this.#guess = guess;
    this.#servers = servers;
    this.#self = { host: 'api', port, aliases, ports: [port, ...published] };
    this.url = `http://api:${port}`;
    this.#variables = merged(given, namedByCode(sources, given, servers));
    if (!Number(given.get('PORT'))) this.#variables.set('PORT', likely);
    this.#secrets = new Secrets(new Set(servers.map(({ host }) => host)));
    // A secret gets its made-up value from the first name under which it is seen.
    this.#environmentOf(this.#variables);
    // The secrets of other containers may also stand in a variable or an argument of the application.
    for (const { env } of containers)
      for (const [name, value] of env) if (value) this.#secrets.concealed(name, value);
    for (const server of servers) this.#secrets.concealedArguments(commandWords(server));
    this.forwarded = guess.forwarded && forwardedPorts(servers, guess.forwarded);
    this.copies = renamedSettings(project, programs);
    const preloads = [
      ...(this.copies.length > 0 ? [`--require ./${folder}/${imageFile}`] : []),
      ...(looksForCompiler(reading, programs.main.step) ? ['--require ts-node/register'] : []),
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
    const { project, manifest } = this.#reading;
    const variables = merged(step.loaded, this.#variables, own, step.env);
    variables.set('NODE_OPTIONS', this.#nodeOptions(step.preloads) || null).delete('NODE_ENV');
    const { values } = this.#environmentOf(variables);
    const file = step.file ?? fileOfTool(project, manifest, step.tool!);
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
      const { variables } = pointAtHosts(new Map([['URL', url]]), this.#servers, this.#self);
      return variables.get('URL') ?? url;
    });
  }

  #environmentOf(variables: Variables): Environment {
    return environmentOf(variables, this.#servers, this.#self, this.#secrets, this.#guess);
  }

  #nodeOptions(more: readonly string[]): string {
    return [this.#variables.get('NODE_OPTIONS'), ...more].filter(Boolean).join(' ');
  }
}

/**
 * Some packages load the project's TypeScript only under ts-node. In a run, the preload of ts-node only marks
 * the process.
 */
function looksForCompiler({ project, manifest }: Reading, step: Step): boolean {
  const looking =
    /^(typeorm-(extension|seeding)|@mikro-orm\/core|@fastify\/autoload|fastify-(autoload|cli))$/;
  const runsTypeScript = [step.file, ...argumentsOf(project, step)].some((word) => word?.endsWith('ts'));
  return runsTypeScript && packagesOf(manifest).some((name) => looking.test(name));
}

function argumentsOf(project: Project, { tool, args }: Step): string[] {
  if (tool === 'next' && args[0] === 'dev') return ['start'];
  return args
    .filter((word) => !/^(--watch|-w)$/.test(word))
    .map((word) => (/^[^-].*\.[cm]?js$/.test(word) ? (sourceOf(project, word) ?? word) : word));
}
