/** Tells from a command whether it applies migrations or adds seed data. */
import { plainTool } from '../../programs/project/program-files.ts';
import { documentVariant, serverKinds } from './server-kinds.ts';
import type { Step } from '../../programs/project/steps.ts';

/** The words of each tool that apply all migrations. The first is the usual one. */
export const applying = new Map<string, readonly string[]>([
  ['knex', ['migrate:latest']],
  ['typeorm', ['migration:run', 'migrations:run', 'schema:sync']],
  ['sequelize', ['db:migrate']],
  ['mikro-orm', ['migration:up', 'migration:fresh', 'schema:create', 'schema:update', 'schema:fresh']],
  ['node-pg-migrate', ['up']],
  ['db-migrate', ['up']],
  ['kysely', ['migrate:latest', 'latest']],
  ['graphile-migrate', ['migrate']],
  ['postgrator', ['max']],
  ['ley', ['up']],
  ...serverKinds.flatMap(({ migrationTools = {} }) => Object.entries(migrationTools)),
]);

/** These tools need a native binary. Their migrations are files of plain SQL. */
export const nativeTool = /^(prisma|drizzle-kit|dbmate|flyway|atlas|goose|psql|supabase)$/;

export const undoing = new RegExp(
  `(^|[^a-z])(create|generate|gen|make|new|add|down|revert|rollback|undo|redo|drop|reset|fresh|refresh|remove|clear|show|status|list|check|test|e2e|studio|watch|unlock|${documentVariant})([^a-z]|$)`,
  'i',
);

export function isMigration({ file, tool = '', args }: Step): boolean {
  if (file === undefined) return args.some((word) => applying.get(plainTool(tool))?.includes(word));
  const words = [file.split('/').slice(-2).join('/'), ...args].join(' ');
  return (
    /migrat|(init|setup|sync|create)[_-]?(db|database|tables|schema)/i.test(words) &&
    !/seed/i.test(words) &&
    !args.some((word) => undoing.test(word))
  );
}

export function isSeed({ file, tool = '', args }: Step): boolean {
  const isProgram =
    file !== undefined || applying.has(plainTool(tool)) || /^(typeorm-|nestjs-command)/.test(tool);
  return isProgram && /seed/i.test([file ?? tool, ...args].join(' ')) && !undoing.test(args.join(' '));
}
