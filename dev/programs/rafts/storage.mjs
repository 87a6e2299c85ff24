/**
 * What a replica must not forget. Each function returns only when its change would survive a power cut,
 * so no message can tell of a state that is not yet durable. An error of the disk ends the process.
 *
 * `state.json` has the term and the vote. `log.txt` has the snapshot in its first line, and one entry in
 * each further line. The snapshot and the log share a file, so that one rename replaces both.
 */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { hasDisk, me } from './config.mjs';

/** Replicas on one machine may share a working directory. */
const folder = `data/replica-${me}`;
const stateFile = `${folder}/state.json`;
const logFile = `${folder}/log.txt`;

export const state = { term: 0, votedFor: null };
/** It stands for all entries up to `index`. Indexes count from 1. */
export let snapshot = { index: 0, term: 0, data: {} };
/** The entries after the snapshot, each `{ term, command }`. */
let log = [];

export const lastIndex = () => snapshot.index + log.length;
export const entryAt = (index) => log[index - snapshot.index - 1];
/** Undefined before the end of the snapshot, and after the end of the log. */
export const termAt = (index) => (index === snapshot.index ? snapshot.term : entryAt(index)?.term);
export const entriesAfter = (index) => log.slice(index - snapshot.index);

export function saveState(change) {
  Object.assign(state, change);
  if (hasDisk) replaceFile(stateFile, JSON.stringify(state));
}

/** Replaces all entries from `index` on. The file only grows: a later line overrules earlier ones. */
export function saveEntries(index, entries) {
  putEntries(index, entries);
  if (hasDisk) writeDurably(logFile, 'a', formatEntries(index, entries));
}

/** Entries after the snapshot stay only if the log agrees with it (figure 13 of the paper). */
export function saveSnapshot(next) {
  log = termAt(next.index) === next.term ? entriesAfter(next.index) : [];
  snapshot = next;
  if (hasDisk) rewriteLog();
}

export function recover() {
  if (!hasDisk) return;
  fs.mkdirSync(folder, { recursive: true });
  syncFolder('.');
  syncFolder('data');
  if (fs.existsSync(stateFile)) Object.assign(state, JSON.parse(fs.readFileSync(stateFile, 'utf8')));
  if (fs.existsSync(logFile)) readLog();
  // The rewrite drops a torn end. It also syncs what a killed process left in the page cache, including
  // a rename of state.json, before this process relies on it.
  rewriteLog();
}

function readLog() {
  // What follows the last newline is either empty or torn.
  const [first, ...records] = fs.readFileSync(logFile, 'utf8').split('\n').slice(0, -1).map(parseLine);
  if (first === undefined) throw new Error(`the snapshot in ${logFile} is damaged`);
  snapshot = first;
  for (const record of records) {
    // A power cut tore this append before its fsync ended, so nobody has heard of it.
    if (record === undefined) break;
    putEntries(record.index, [{ term: record.term, command: record.command }]);
  }
}

function putEntries(index, entries) {
  log.splice(index - snapshot.index - 1, Infinity, ...entries);
}

function rewriteLog() {
  replaceFile(logFile, formatLine(snapshot) + formatEntries(snapshot.index + 1, log));
}

function formatEntries(index, entries) {
  return entries.map((entry, offset) => formatLine({ index: index + offset, ...entry })).join('');
}

const checksum = (text) => createHash('sha256').update(text).digest('hex').slice(0, 8);

function formatLine(record) {
  const json = JSON.stringify(record);
  return `${checksum(json)} ${json}\n`;
}

function parseLine(line) {
  const json = line.slice(9);
  return line.slice(0, 8) === checksum(json) ? JSON.parse(json) : undefined;
}

function replaceFile(path, text) {
  writeDurably(`${path}.new`, 'w', text);
  fs.renameSync(`${path}.new`, path);
  syncFolder(folder);
}

function writeDurably(path, flags, text) {
  const file = fs.openSync(path, flags);
  fs.writeFileSync(file, text);
  fs.fsyncSync(file);
  fs.closeSync(file);
}

/** A new name is durable only after an fsync of its folder. */
function syncFolder(path) {
  const handle = fs.openSync(path, 'r');
  fs.fsyncSync(handle);
  fs.closeSync(handle);
}
