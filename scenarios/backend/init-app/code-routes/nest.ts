/** The routes of the controllers of NestJS. */
import type { Variables } from '../env-files.ts';
import { valueOf } from '../expressions.ts';
import type { Sources } from '../sources.ts';
import { itemsAfter, quotedWords, sections, withoutComments } from './brackets.ts';
import { classFields } from './class-fields.ts';
import type { CodeRoute, Field } from './code-route.ts';
import type { Code, Definitions } from './definitions.ts';

export function nestRoutes(sources: Sources, variables: Variables, definitions: Definitions): CodeRoute[] {
  // A path with a part that is not known is dropped later.
  const textOf = (file: string, expression = "''"): string =>
    valueOf(expression.replace(/^\[\s*([^,\]]*).*/s, '$1'), { file, sources, variables }) ?? '?';
  const global = sources.first(/\.setGlobalPrefix\(([^]{1,2000})/);
  const [written, options = ''] = itemsAfter(`(${global?.groups[0] ?? ''}`, /\(/);
  const prefix = global === undefined ? '' : textOf(global.file, written);
  const excluded = quotedWords(options).map(bare);
  const versioning = sources.first(/\.enableVersioning\(([^)]{0,500})/)?.groups[0];
  const modules = sources.all(/\bcontrollers: \[([^\]]{1,5000})\][^]{0,5000}?\bclass (\w+)/g);
  const mounts = sources.all(/\bpath: ([^,\n]+),\s*module: (\w+)/g);

  const routesOf = ({ file, text }: Code): CodeRoute[] => {
    const [given = "''"] = itemsAfter(text, /\(/);
    const base = textOf(file, given.startsWith('{') ? /\bpath: ([^,\n}]+)/.exec(given)?.[1] : given);
    const name = /\bclass (\w+)/.exec(text)?.[1] ?? '?';
    const module = modules.find(({ groups }) => groups[0]!.split(/\W+/).includes(name))?.groups[1];
    const mount = mounts.find(({ groups }) => groups[1] === module);
    const above = [versionOf(given, versioning), mount ? textOf(mount.file, mount.groups[0]) : ''];
    return sections(text, /@(Get|Post|Put|Patch|Delete)\(/g).map(({ groups, text: handler }) => {
      const method = groups[0]!.toLowerCase();
      const own = `${base}/${textOf(file, itemsAfter(handler, /\(/)[0])}`;
      const path = [excluded.includes(bare(own)) ? '' : prefix, ...above, own].join('/');
      return { method, path, module, fields: fieldsOf(method, { file, text: handler }, definitions) };
    });
  };
  return [...sources.texts].flatMap(([file, whole]) =>
    sections(withoutComments(whole), /@Controller\(/g).flatMap(({ text }) => routesOf({ file, text })),
  );
}

function bare(path: string): string {
  return path.split('/').filter(Boolean).join('/');
}

/** @param versioning the argument of `enableVersioning`, if that is called */
function versionOf(controller: string, versioning: string | undefined): string {
  if (versioning === undefined || /HEADER|MEDIA_TYPE|CUSTOM/.test(versioning)) return '';
  const [, version] =
    /\b(?:v|defaultV)ersion: \[?(?:['"]([\w.]+)|VERSION_NEUTRAL)/.exec(controller + versioning) ?? [];
  return version === undefined ? '' : `v${version}`;
}

function fieldsOf(method: string, { file, text }: Code, definitions: Definitions): Field[] {
  const parameters = text.matchAll(
    /@(Body|Query)\((?:['"](\w+)['"])?[^@]{0,200}?\)\s+(?:\w+|\{[^{}]*\})(\??): (\w+)/g,
  );
  return [...parameters]
    .filter(([, place]) => (place === 'Query') === (method === 'get'))
    .flatMap(([, , name, mark, type = '']) =>
      name === undefined
        ? classFields(type, file, definitions)
        : [
            {
              name,
              isRequired: mark === '',
              schema: { type: /^(number|boolean)$/.test(type) ? type : 'string' },
            },
          ],
    );
}
