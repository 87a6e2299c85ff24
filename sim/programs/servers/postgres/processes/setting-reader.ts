import type { Module } from './process.ts';

/** Call it before PostgreSQL starts. @returns a function that reads the setting of the process in place */
export function settingReader(module: Module, setting: string): () => string {
  const name = module.newText(setting);
  return () => module.textAt(module.exports['GetConfigOption']!(name, 0, 0));
}
