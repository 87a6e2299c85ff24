import { expect, test } from 'vitest';
import { argumentsOf, connectionsOf } from './settings.ts';

test('the command line has the settings of the user, except those of a real machine', () => {
  const given = { work_mem: '9MB', shared_buffers: '1GB', ssl: 'on', log_statement: 'all', port: '6000' };
  const line = argumentsOf(given).join(' ');
  expect(line).toContain('-c work_mem=9MB');
  expect(line).not.toMatch(/1GB|ssl|log_statement|port=/);
});

test('max_connections counts up to a limit', () => {
  expect(['3', '9000'].map((max_connections) => connectionsOf({ max_connections }))).toEqual([3, 500]);
  expect(connectionsOf({})).toBe(100);
});
