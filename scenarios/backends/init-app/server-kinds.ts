/** For `init app`: tells which server a Docker image, an npm package, a URL or a variable stands for. */
import type { Detection, Signs } from '../../../sim/programs/servers/index.ts';
import { definitions } from '../../../sim/programs/servers/index.ts';
import type { Container } from '../../programs/project/compose.ts';

/** A built-in server that `init app` can find. */
export interface ServerKind extends Detection {
  /** The name of its function in a scenario. */
  readonly name: string;
}

const detected = definitions.flatMap(({ name, detection }) => (detection ? [{ ...detection, name }] : []));

/** A server with tables comes last, because its variables have general names: `CACHE_DB_HOST` is not its. */
export const serverKinds: readonly ServerKind[] = [
  ...detected.filter(({ holds }) => holds !== 'tables'),
  ...detected.filter(({ holds }) => holds === 'tables'),
];

export function kindHolding(what: Detection['holds']): ServerKind {
  return serverKinds.find(({ holds }) => holds === what)!;
}

/**
 * Templates name the scripts and files of their variant for documents after its server. A part of a pattern.
 */
export const documentVariant = `document|${kindHolding('documents').host}`;

export function isDatabase({ holds }: ServerKind): boolean {
  return holds === 'tables' || holds === 'documents';
}

/** `use` matches code that keeps data there, if the same client also serves logins or messages. */
type OtherDatabase = Signs & { readonly use?: RegExp | undefined; readonly isHosted?: true };

const none = /(?!)/;
const hosted = (name: string, client: RegExp, use?: RegExp): OtherDatabase => ({
  use,
  isHosted: true,
  title: `the hosted database ${name}`,
  image: none,
  package: client,
  scheme: none,
});
export const otherDatabases: readonly OtherDatabase[] = [
  {
    title: 'MySQL',
    image: /^(mysql|mariadb|percona)/,
    package: /^(mysql2?|mariadb)$/,
    scheme: /^(mysql2?|mariadb)$/,
    port: 3306,
  },
  {
    title: 'SQL Server',
    image: /mssql|sql-edge/,
    package: /^(mssql|tedious)$/,
    scheme: /^(mssql|sqlserver)$/,
    port: 1433,
  },
  { title: 'SQLite', image: none, package: /sqlite|libsql/, scheme: /^((better-)?sqlite3?|libsql)$/ },
  hosted('Supabase', /^@supabase\/supabase-js$/, /\.from\(.*\)\s*\.(select|insert)/),
  hosted('Neon', /^@neondatabase\/serverless$/),
  hosted('PlanetScale', /^@planetscale\//),
  hosted('DynamoDB', /dynamo/),
  hosted('Firestore', /^firebase(-admin)?$|firestore/, /firestore/i),
];
export const notSimulated: readonly Signs[] = [
  ...otherDatabases.filter(({ scheme }) => scheme !== none),
  { title: 'Kafka', image: /^(cp-)?kafka$|^redpanda$/, package: /kafka/, scheme: /^kafka$/, port: 9092 },
  { title: 'RabbitMQ', image: /^rabbitmq$/, package: /^amqp|rabbitmq/, scheme: /^amqps?$/, port: 5672 },
  { title: 'NATS', image: /^nats/, package: /^(nats|@nats-io\/.*)$/, scheme: /^nats$/ },
  { title: 'Elasticsearch', image: /^(elastic|open)search$/, package: /(elastic|open)search$/, scheme: none },
  { title: 'ClickHouse', image: /^clickhouse/, package: /^@clickhouse\//, scheme: /^clickhouse$/ },
  { title: 'Cassandra', image: /^(cassandra|scylla)$/, package: /^cassandra-driver$/, scheme: none },
  { title: 'Memcached', image: /^memcached$/, package: /^(memcached|memjs)$/, scheme: /^memcached?$/ },
  {
    title: 'S3',
    image: /^(minio|localstack|s3mock)$/,
    package: /^(minio|@aws-sdk\/client-s3)$/,
    scheme: /^s3$/,
  },
];

/** Clients of APIs on the internet. */
export const externalApi =
  /^(stripe|twilio|openai|resend|postmark|firebase-admin|cloudinary|algoliasearch|mailgun\.js|aws-sdk|@(sendgrid|anthropic-ai|clerk|supabase|slack|paypal|upstash|neondatabase)\/.*|@aws-sdk\/client-(?!s3).*)$/;

/** Tools for people, and proxies in front of the application. It runs without them. */
export const sideTool =
  /admin|pgweb|commander|insight|board|arena|express$|[-_]ui$|exporter|nginx|traefik|caddy|haproxy|grafana|prometheus|jaeger|zipkin|loki|tempo|otel|opentelemetry|kibana|zookeeper|certbot|watchtower|backup|dbmate|flyway|migrate|^mc$/;

/** `nginx` for `docker.io/library/nginx:1.27`. For an image that is built, the name of its service. */
export function imageName({ image, build, name }: Container): string {
  if (image === undefined || build !== undefined) return name.toLowerCase();
  return image.split('@')[0]!.split('/').at(-1)!.split(':')[0]!.toLowerCase();
}

export function serverOfContainer(container: Container): ServerKind | undefined {
  return serverKinds.find((kind) => kind.image.test(imageName(container)));
}

export function unsupportedContainer(container: Container): string | undefined {
  const image = container.image?.includes('mssql') ? 'mssql' : imageName(container);
  return notSimulated.find((signs) => signs.image.test(image))?.title;
}

export function serverOfVariable(name: string): ServerKind | undefined {
  if (
    /ME_CONFIG|MYSQL|MARIA|MSSQL|SQLITE|DYNAMO|INFLUX|CLICKHOUSE|RABBIT|AMQP|KAFKA|SQS|GEO|REST|UPSTASH/i.test(
      name,
    )
  )
    return undefined;
  return serverKinds.find((kind) => kind.variable.test(name.toUpperCase()));
}

/** A name such as `DB_HOST` means the server with documents if that is the only database. */
export function serverAmong(
  servers: readonly { readonly kind: ServerKind }[],
  name: string,
): ServerKind | undefined {
  const kind = serverOfVariable(name);
  if (kind?.holds !== 'tables' || servers.some((server) => server.kind === kind)) return kind;
  if (kind.ownVariable?.test(name) === true || /PG|SQL/.test(name)) return kind;
  return servers.find((server) => server.kind.holds === 'documents')?.kind ?? kind;
}

export function schemeOf(value: string | null): string {
  return /^(?:jdbc:)?([a-z][\w+]*):\/\//i.exec(value ?? '')?.[1]?.toLowerCase() ?? '';
}

export function serverOfUrl(value: string | null): ServerKind | undefined {
  return serverKinds.find((kind) => kind.scheme.test(schemeOf(value)));
}

/** The server that a URL, a dialect such as `pg`, or a usual port stands for. */
export function signsOf(value: string | null): Signs | undefined {
  const word = schemeOf(value) || (value ?? '');
  return [...serverKinds, ...notSimulated].find(
    ({ scheme, port }) => scheme.test(word) || word === `${port}`,
  );
}
