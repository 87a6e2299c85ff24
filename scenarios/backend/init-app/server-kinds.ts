/** How images, packages, addresses and names of variables tell which server is meant. */
import type { Container } from './compose.ts';

export type ServerKind = 'postgres' | 'mongodb' | 'redis' | 'smtp';

interface Signs {
  readonly title: string;
  readonly image: RegExp;
  readonly package: RegExp;
  readonly scheme: RegExp;
}

interface Simulated extends Signs {
  readonly variable: RegExp;
  readonly host: string;
  readonly port: number;
  /** What Stormglass needs for it. */
  readonly packages: readonly string[];
}

/** The order counts: `REDIS_DB_HOST` is of Redis. */
export const simulated: { readonly [Kind in ServerKind]: Simulated } = {
  mongodb: {
    title: 'MongoDB',
    image: /^mongo(db(-(community|enterprise)-server|-atlas-local)?)?$/,
    package:
      /^(mongodb|mongoose|agenda|connect-mongo|@(mikro-orm|fastify)\/mongodb|@(nestjs\/mongoose|typegoose\/typegoose))$/,
    scheme: /^mongodb(\+srv)?$/,
    variable: /MONGO(?!_?EXPRESS)/,
    host: 'mongo',
    port: 27_017,
    packages: [],
  },
  redis: {
    title: 'Redis',
    image: /^(redis(-stack(-server)?)?|valkey|keydb|dragonfly)$/,
    package:
      /^((io)?redis|iovalkey|bull(mq)?|bee-queue|@[\w-]+\/(io)?redis|@redis\/client|cache-manager-.*redis.*)$/,
    scheme: /^(rediss?|valkeys?)$/,
    variable: /REDIS|VALKEY|(^|_)(CACHE|QUEUE|BULL(MQ)?|KV)_/,
    host: 'redis',
    port: 6379,
    packages: [],
  },
  smtp: {
    title: 'SMTP',
    image: /mailhog|mailpit|maildev|mailcatcher|mailcrab|smtp|inbucket|greenmail/,
    package: /^(nodemailer|emailjs|@nestjs-modules\/mailer|@adonisjs\/mail)$/,
    scheme: /^smtps?$/,
    variable: /SMTP|(^|_)E?MAIL(ER|HOG|PIT|DEV|TRAP)?_/,
    host: 'mail',
    port: 1025,
    packages: ['smtp-server', 'postal-mime'],
  },
  postgres: {
    title: 'PostgreSQL',
    image: /^(postgres(ql)?(-\d+.*)?|postgis|pgvector|timescaledb(-ha)?|paradedb)$/,
    package:
      /^(pg|postgres|pg-promise|pg-boss|slonik|graphile-worker|@(mikro-orm|fastify|sequelize)\/postgres(ql)?|@prisma\/adapter-pg)$/,
    scheme: /^(postgres(ql)?|pg)$/,
    variable: /POSTGRES|^PG|(^|_)(PG|PSQL|DB|DATABASE|TYPEORM|SQL|RDS)(_|HOST|PORT|USER|PASS|NAME)/,
    host: 'db',
    port: 5432,
    packages: ['@electric-sql/pglite@0.6'],
  },
};
export const serverKinds = Object.keys(simulated) as ServerKind[];

const none = /(?!)/;
export const notSimulated: readonly Signs[] = [
  {
    title: 'MySQL',
    image: /^(mysql|mariadb|percona)/,
    package: /^(mysql2?|mariadb)$/,
    scheme: /^(mysql|mariadb)/,
  },
  {
    title: 'SQL Server',
    image: /mssql|sql-edge/,
    package: /^(mssql|tedious)$/,
    scheme: /^(mssql|sqlserver)$/,
  },
  { title: 'Kafka', image: /^(cp-)?kafka$|^redpanda$/, package: /kafka/, scheme: /^kafka$/ },
  { title: 'RabbitMQ', image: /^rabbitmq$/, package: /^amqp|rabbitmq/, scheme: /^amqps?$/ },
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

/** `postgres` for `docker.io/library/postgres:16`. For an image that is built, the name of its service. */
export function imageName({ image, build, name }: Container): string {
  if (image === undefined || build !== undefined) return name.toLowerCase();
  return image.split('@')[0]!.split('/').at(-1)!.split(':')[0]!.toLowerCase();
}

export function serverOfContainer(container: Container): ServerKind | undefined {
  return serverKinds.find((kind) => simulated[kind].image.test(imageName(container)));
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
  return serverKinds.find((kind) => simulated[kind].variable.test(name.toUpperCase()));
}

/** A name such as `DB_HOST` is of MongoDB if that is the only database. */
export function serverAmong(
  servers: readonly { readonly kind: ServerKind }[],
  name: string,
): ServerKind | undefined {
  const kind = serverOfVariable(name);
  const has = (wanted: ServerKind): boolean => servers.some((server) => server.kind === wanted);
  return kind === 'postgres' && !/POSTGRES|PG|SQL/.test(name) && !has(kind) && has('mongodb')
    ? 'mongodb'
    : kind;
}

export function schemeOf(value: string | null): string {
  return /^(?:jdbc:)?([a-z][\w+]*):\/\//i.exec(value ?? '')?.[1]?.toLowerCase() ?? '';
}

export function serverOfUrl(value: string | null): ServerKind | undefined {
  return serverKinds.find((kind) => simulated[kind].scheme.test(schemeOf(value)));
}
