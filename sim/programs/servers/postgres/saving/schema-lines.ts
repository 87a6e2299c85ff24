/** Lists all that a migration can change in a database. No line has an OID, so two databases compare. */
import type { SchemaLine } from '../../../../store.ts';
import type { Query } from '../own-session.ts';
import { ask, FIRST_OWN_OID, rowsIn, tablesIn } from './tables.ts';

const OF_RELATIONS = `
  SELECT relname, kind, line FROM pg_class c, LATERAL (
    SELECT 'shape', concat_ws(' ', relnamespace::regnamespace, relkind, relpersistence, relrowsecurity,
      relforcerowsecurity, relowner::regrole, relacl, reloptions, pg_get_expr(relpartbound, c.oid))
    UNION ALL SELECT 'shape', concat_ws(' ', attname, format_type(atttypid, atttypmod), attnotnull,
        attcollation::regcollation, attidentity, attgenerated, attacl, pg_get_expr(adbin, adrelid))
      FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
      WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped
    UNION ALL SELECT 'shape', concat_ws(' ', pg_get_indexdef(indexrelid), indisvalid)
      FROM pg_index WHERE indrelid = c.oid
    UNION ALL SELECT 'shape', concat_ws(' ', conname, pg_get_constraintdef(oid))
      FROM pg_constraint WHERE conrelid = c.oid
    UNION ALL SELECT 'shape', concat_ws(' ', seqincrement, seqmin, seqmax, seqcache, seqcycle)
      FROM pg_sequence WHERE seqrelid = c.oid
    UNION ALL SELECT 'code', concat_ws(' ', pg_get_triggerdef(oid), tgenabled, pg_get_functiondef(tgfoid))
      FROM pg_trigger WHERE tgrelid = c.oid AND NOT tgisinternal
    UNION ALL SELECT 'code', pg_get_ruledef(oid) FROM pg_rewrite WHERE ev_class = c.oid
    UNION ALL SELECT 'code', concat_ws(' ', polname, polcmd, polpermissive, polroles::regrole[],
        pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid))
      FROM pg_policy WHERE polrelid = c.oid
    UNION ALL SELECT 'code', concat_ws(' ', inhparent::regclass, inhrelid::regclass)
      FROM pg_inherits WHERE c.oid IN (inhparent, inhrelid)
  ) AS lines (kind, line)
  WHERE c.oid >= ${FIRST_OWN_OID} AND relkind NOT IN ('i', 'I', 't')`;

const OF_DATABASE = `
  SELECT '', 'code', pg_get_functiondef(p.oid) FROM pg_proc p
    WHERE p.oid >= ${FIRST_OWN_OID} AND prokind IN ('f', 'p') AND prorettype <> 'trigger'::regtype
      AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = p.oid AND deptype = 'e')
  UNION ALL SELECT '', 'shape', concat_ws(' ', enumtypid::regtype, enumsortorder, enumlabel) FROM pg_enum
  UNION ALL SELECT '', 'setting', concat_ws(' ', contypid::regtype, pg_get_constraintdef(oid))
    FROM pg_constraint WHERE contypid >= ${FIRST_OWN_OID}
  UNION ALL SELECT '', 'shape', concat_ws(' ', extname, extversion) FROM pg_extension
  UNION ALL SELECT '', 'setting', concat_ws(' ', setrole::regrole, setconfig) FROM pg_db_role_setting`;

export function schemaLinesIn(run: Query): readonly SchemaLine[] {
  const lines = [OF_RELATIONS, OF_DATABASE].flatMap((text) => ask(run, text));
  const rows = rowsIn(
    run,
    tablesIn(run).map((table) => [table, 'all']),
  );
  return [
    ...lines.map(([place, kind, text]) => ({ place, kind, text }) as SchemaLine),
    ...rows.map(({ place, json }): SchemaLine => ({ place, kind: 'row', text: json })),
  ];
}
