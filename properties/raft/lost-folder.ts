/**
 * The finding for a Raft whose replica lost a synced file, because it had not synced the folder with the
 * file's name. Whichever rule the replica breaks afterwards, the mistake is that missing fsync. No checker
 * reports this finding, because it takes two runs to establish it: scenarios/engine/run/second-runs/lost-
 * folders.ts. Only `disk: 'reordering'` loses such a file.
 */
import { LOST_FOLDER } from '../data/lost-folder.ts';
import type { Finding } from '../finding.ts';
import { listed } from '../listed.ts';
import { detailOf } from '../finding.ts';

/** A power cut has removed `file` from the disk of a host, because it has lost `name`. */
export interface FolderLoss {
  readonly host: number;
  readonly atUs: number;
  readonly file: string;
  /** The file itself, or a folder on the way to it. */
  readonly name: string;
  /** All folders of that host that lacked an fsync. */
  readonly folders: readonly string[];
}

/** @param consequence the violation that did not happen in a run with the missing fsyncs */
export function lostFolderFinding(consequence: Finding, loss: FolderLoss, hostName: string): Finding {
  const { host, atUs, file, name, folders } = loss;
  const { property, rule, topic, variant, details } = consequence;
  const raftRule = detailOf(consequence, 'raft')?.raftRule;
  const { at, seq, nodes, evidence, lastsToEnd } = consequence;
  const unsynced = `${folders.length === 1 ? 'the folder' : 'the folders'} ${listed(folders)}`;
  const removed = name === file ? 'the file' : `${name} with the file`;
  const headline = `An fsync is missing: ${hostName} synced its new file ${file}, but not ${unsynced}, so a power cut removed ${removed}`;
  const lost = { at: atUs, node: host, text: `lost ${file}, although it had synced that file` };
  return {
    property: LOST_FOLDER,
    rule: 'unsynced-name',
    // It names no other property, so that ignoring one does not hide this finding.
    message: `${headline}. Sync ${unsynced} after creating the file. ext4 would have kept the file, because its fsync of a new file also writes the new names that lead to it, but fsync(2) does not promise that.`,
    headline,
    details: [
      `The consequence was a violation of ${property}. The same run does not have that violation if the folders are synced.`,
      `Only disk: 'reordering' loses such names. If your file system keeps them, use the default disk, or run with --ignore ${LOST_FOLDER}. Seeds that fail like this one are then tested with the folders synced.`,
    ],
    detail: {
      kind: 'lost-folder',
      consequence: {
        property,
        ...(rule !== undefined && { rule }),
        ...(raftRule !== undefined && { raftRule }),
        ...(topic !== undefined && { topic }),
        ...(variant !== undefined && { variant }),
        ...(details !== undefined && { details }),
      },
    },
    at,
    seq,
    nodes: [...new Set([host, ...nodes])].sort((a, b) => a - b),
    evidence: [lost, ...evidence].sort((a, b) => a.at - b.at),
    ...(lastsToEnd && { lastsToEnd }),
  };
}
