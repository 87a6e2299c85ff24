/** Reads how a backend wants its connection to be probed. PGlite's `setsockopt` does nothing. */
import type { Probing } from '../../../../streams/keep-alive.ts';
import type { Module } from './process.ts';
import { settingReader } from './setting-reader.ts';

const SECOND_US = 1_000_000;

/** Call it before PostgreSQL starts. @returns a function that reads the settings of the process in place */
export function probingReader(module: Module): () => Probing {
  const reader = (setting: string): (() => number) => {
    const read = settingReader(module, setting);
    return () => Number(read());
  };
  const [idle, interval] = [reader('tcp_keepalives_idle'), reader('tcp_keepalives_interval')];
  const [count, timeout] = [reader('tcp_keepalives_count'), reader('tcp_user_timeout')];
  // 0 stands for the default of Linux (tcp(7)).
  return () => ({
    idleUs: (idle() || 7_200) * SECOND_US,
    intervalUs: (interval() || 75) * SECOND_US,
    probes: count() || 9,
    userTimeoutUs: timeout() * 1_000,
  });
}
