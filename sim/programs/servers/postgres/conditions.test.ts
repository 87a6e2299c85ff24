import { expect, test } from 'vitest';
import { conditionsOf } from './conditions.ts';

test.each([
  ['SELECT * FROM users WHERE lower(email) = lower($1) AND n > 3 AND m <> 4', 'users.email=a'],
  ['UPDATE users SET role = $1 WHERE id = $2::uuid RETURNING *', 'users.id=b'],
  ['INSERT INTO users (a) VALUES ($1) ON CONFLICT (a) DO UPDATE SET b = $2', ''],
  ['INSERT INTO log (a) SELECT a FROM users WHERE id = -5 FOR UPDATE', 'users.id=-5'],
  [`DELETE FROM s.t WHERE a IN ('it''s', $1) AND b NOT IN (1) AND $2 = c`, "t.a=it's t.a=a t.c=b"],
  ['SELECT 1 FROM t WHERE id = ANY($3::text[]) OR $1 = ANY (tags)', 't.id=x y t.id=z t.tags=a'],
  [
    `SELECT 1 FROM t WHERE a ILIKE '%x%' AND b::text LIKE ('%' || $1 || '%') AND c = E'y'`,
    't.a=x t.b=a t.c=y',
  ],
  ['SELECT 1 FROM t WHERE (a, b) IN (($1, $2)) AND c IS NOT DISTINCT FROM 1', 't.a=a t.b=b t.c=1'],
  [
    'SELECT "public"."User"."id" FROM "public"."User" WHERE ("public"."User"."role" = CAST($1::text AS "public"."Role") AND 1=1) LIMIT $2',
    'User.role=a',
  ],
  [
    'SELECT DISTINCT "d"."U_id" FROM (SELECT "U"."id" AS "U_id" FROM "user" "U" LEFT JOIN "role" "U__r" ON "U__r"."id"="U"."roleId" AND ("U__r"."on" = true) WHERE (("U"."email" = $1))) "d" LIMIT 1',
    'role.on=true user.email=a',
  ],
  [
    `SELECT 1 FROM "Users" AS "User" LEFT OUTER JOIN ( "UserRoles" AS "r->u" INNER JOIN "Roles" AS "r" ON "r"."id" = "r->u"."id") ON "r"."name" = 'x' WHERE "User"."id" = 7;`,
    'Roles.name=x Users.id=7',
  ],
  [
    'select (select count(*) from likes l where l.kind = $1), extract(day from at) from posts p, tags t where id in (select post from pins where owner = $2) and t.n = 1',
    'likes.kind=a pins.owner=b tags.n=1',
  ],
  [
    'WITH mine AS (SELECT * FROM a WHERE n = 1) SELECT * FROM mine m WHERE m.k = 2 UNION SELECT * FROM b WHERE k = 3',
    'a.n=1 a.k=2 b.k=3',
  ],
  [
    'select * from "u" left join lateral (select 1 from "p" "u_p" where "u_p"."n" = $1) "x" on true where "u"."id" = $2',
    'p.n=a u.id=b',
  ],
  ['BEGIN', ''],
])('%s', (text, expected) => {
  const found = conditionsOf(text, ['a', 'b', '{"x y",z}']);
  expect(found.map(({ table, column, value }) => `${table}.${column}=${value}`).join(' ')).toBe(expected);
});
