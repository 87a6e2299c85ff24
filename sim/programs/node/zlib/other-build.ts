/** Some builds of Node use the zlib of their system, which compresses to other bytes than Node's own. */
import process from 'node:process';
import { isBuiltInProgram } from '../../checkout/own-code.ts';
import type { Guest } from '../../program/guest.ts';

const isOtherZlib = process.config.variables.node_shared_zlib;

let wasUsed = false;

export function noteUseOfZlib({ program }: Guest): void {
  wasUsed ||= isOtherZlib && !isBuiltInProgram(program.entry);
}

/** A warning, if a program has used such a zlib since the last call. */
export function takeZlibWarning(): string | null {
  if (!wasUsed) return null;
  wasUsed = false;
  return `A program has used node:zlib, and this build of Node has the zlib of its system (${process.versions.zlib}). It may compress to other bytes than the builds of nodejs.org, so the same seed may give another run there. Use such a build where hashes must agree.`;
}
