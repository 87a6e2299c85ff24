/** Searches a project's source for hints, such as the variables that it reads. Any hint may be missing. */
import type { Project } from '../../programs/project/project.ts';

const maxFiles = 5_000;
const maxCharacters = 30_000_000;
const source = /\.[cm]?[jt]sx?$|\.prisma$|(^|\/)\.sequelizerc$/;
const notOfTheApplication =
  /(^|\/)(__)?(tests?|spec|e2e|mocks?|public|static|cypress)(__)?\/|[.-](test|spec|mock|d|min)\.\w+$/;

const variable = String.raw`([A-Z][A-Z\d_]+)`;
const quoted = String.raw`['"\x60]([^'"\x60\n]{0,200})['"\x60]`;
const fallback = String.raw`(?:[\s)!]{0,9}(?:,\s?10\)\s?)?(?:\|\||\?\?|,)\s{0,20}(?:${quoted}|(\d+)\b))?`;
const readings = [
  String.raw`\benv\.${variable}\b${fallback}`,
  String.raw`(?:\benv\[|\b(?:env|get|getOrThrow|get\w{0,9}Env\w{0,9})(?:<\w+>)?\()['"]${variable}['"]\]?${fallback}`,
  String.raw`\b${variable}: ?(?:z\.|Joi\.|Env\.|Type\.|(?:str|num|port|host|url)\()(?:[^\n]{0,99}?default[(:] ?(?:${quoted}|(\d+)))?`,
].map((text) => new RegExp(text, 'g'));

export interface Match {
  readonly file: string;
  readonly groups: readonly (string | undefined)[];
}

export class Sources {
  readonly texts = new Map<string, string>();
  /** The variables that the code reads, with the defaults that it has for them. */
  readonly variables = new Map<string, string | null>();
  /** The words in capitals, among which are the names of all variables. */
  readonly words: ReadonlySet<string>;

  constructor(project: Pick<Project, 'files' | 'peek'>) {
    const files = project.files.filter((path) => source.test(path) && !notOfTheApplication.test(path));
    let left = maxCharacters;
    for (const file of files.slice(0, maxFiles)) {
      const text = project.peek(file).replace(/^[ \t]*(\/\/|\*|\/\*).*$/gm, '');
      if ((left -= text.length) < 0) break;
      this.texts.set(file, text);
    }
    this.words = new Set(this.all(new RegExp(variable, 'g')).map(({ groups }) => groups[0]!));
    for (const { groups } of readings.flatMap((reading) => this.all(reading))) {
      const [name = '', text, number] = groups;
      this.variables.set(name, this.variables.get(name) ?? text ?? number ?? null);
    }
    for (const { groups } of this.all(/\{([^{}]{1,2000})\}\s?=\s?process\.env\b/g))
      for (const [name] of groups[0]!.matchAll(/\b[A-Z][A-Z\d_]+\b/g))
        if (!this.variables.has(name)) this.variables.set(name, null);
  }

  /** @param pattern with the flag `g` */
  all(pattern: RegExp): Match[] {
    return [...this.texts].flatMap(([file, text]) =>
      [...text.matchAll(pattern)].map(([, ...groups]) => ({ file, groups })),
    );
  }

  first(pattern: RegExp): Match | undefined {
    for (const [file, text] of this.texts) {
      const match = pattern.exec(text);
      if (match !== null) return { file, groups: match.slice(1) };
    }
    return undefined;
  }
}
