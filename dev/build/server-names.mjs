/**
 * A rule for the linter: only a server's folder and its file of options name it, in code, texts and comments.
 * All else asks the server's definition, so a new server needs no change elsewhere.
 */
import { existsSync, readdirSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));
/** These are also ordinary words of the simulator. */
const ordinaryWords = ['stub', 'balancer', 'group'];
/** A Sentinel is a mode of Redis, so each may name the other. */
const partners = { redis: 'sentinel', sentinel: 'redis' };

const servers = readdirSync(`${root}sim/programs/servers`).filter(
  (name) => existsSync(`${root}sim/programs/servers/${name}/definition.ts`) && !ordinaryWords.includes(name),
);

const belongsTo = (server, file) =>
  file.startsWith(`sim/programs/servers/${server}/`) || file === `scenarios/programs/servers/${server}.ts`;

export const serverNames = {
  meta: { type: 'problem', schema: [] },
  create({ filename, sourceCode, report }) {
    const file = relative(root, filename).replaceAll('\\', '/');
    const foreign = servers.filter((name) => !belongsTo(name, file) && !belongsTo(partners[name], file));
    return {
      Program() {
        for (const name of foreign) {
          // People often leave out a final "db".
          for (const { index } of sourceCode.text.matchAll(
            new RegExp(name.replace(/(?<=\w{4})db$/, ''), 'gi'),
          ))
            report({
              loc: sourceCode.getLocFromIndex(index),
              message: `Only sim/programs/servers/${name}/ and its file of options may name this server. State a fact in its definition, and ask for that.`,
            });
        }
      },
    };
  },
};
