/** The counters and gauges of `$metrics`. The engine in WebAssembly has none. */
import type { PoolCounts } from './pool.ts';

interface Counts extends PoolCounts {
  readonly queries: number;
  readonly active: number;
  readonly statements: number;
}

/** @param options as the client sends them */
export function formatMetrics(counts: Counts, options: string): string {
  const { format, globalLabels: labels = {} } = JSON.parse(options) as {
    format: string;
    globalLabels?: object;
  };
  const open = counts.busy + counts.idle;
  const all = Object.entries({
    client_queries_total: counts.queries,
    datasource_queries_total: counts.statements,
    pool_connections_closed_total: Math.max(0, counts.opened - open),
    pool_connections_opened_total: counts.opened,
    client_queries_active: counts.active,
    client_queries_wait: counts.waiting,
    pool_connections_busy: counts.busy,
    pool_connections_idle: counts.idle,
    pool_connections_open: open,
  }).map(([name, value]) => ({ key: `prisma_${name}`, labels, value, description: '' }));
  const counters = all.filter(({ key }) => key.endsWith('_total'));
  const gauges = all.filter((one) => !counters.includes(one));
  if (format === 'json') return JSON.stringify({ counters, gauges, histograms: [] });
  const pairs = Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  const suffix = pairs.length === 0 ? '' : `{${pairs.join()}}`;
  return all
    .map(
      (one) =>
        `# TYPE ${one.key} ${gauges.includes(one) ? 'gauge' : 'counter'}\n${one.key}${suffix} ${one.value}\n`,
    )
    .join('');
}
