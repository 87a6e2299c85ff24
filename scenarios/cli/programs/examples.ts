/** The examples of `init` that are programs. */
import { projectNode, type ProjectNode } from '../../programs/project/project-node.ts';
import type { Example } from '../init/init-templates.ts';
import { lock } from './templates/lock-template.ts';
import { payments } from './templates/payments-template.ts';
import { raft } from './templates/raft-template.ts';
import { sync } from './templates/sync-template.ts';

const examples = { services: payments, raft, lock, sync };

export function exampleNamed(name: string): Example {
  const node = projectNode(process.cwd());
  return { ...examples[name as keyof typeof examples](node.major), remarks: [aboutNode(node)] };
}

function aboutNode({ major, file }: ProjectNode): string {
  const sees = `Node:       your code runs with the API of Node ${major}, ${file === null ? 'the version that runs this command' : `as ${file} says`}`;
  const isNewer = major > parseInt(process.versions.node, 10);
  return isNewer ? `${sees}; it cannot run on this Node ${process.versions.node}` : sees;
}
