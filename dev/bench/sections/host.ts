/** Real replicas under the load of `--clients`, `--bytes` and `--seconds`. */
import { diskAlone } from '../host/disk-alone.ts';
import { HostGroup } from '../host/group.ts';
import { underLoad } from '../host/under-load.ts';
import { figuresOf } from '../section.ts';
import type { Measured, Measuring } from '../section.ts';

export const name = 'host';
export const about =
  'Three real processes on loopback, on the disk of the folder for temporary files. Each client has one write at a time, to a key of its own.';
export const needsFolder = true;

export async function measure(measuring: Measuring): Promise<Measured> {
  const { folder, load } = measuring;
  const disk = await figuresOf(measuring, [diskAlone(measuring)]);
  const system = await HostGroup.start(folder);
  try {
    const writes = await underLoad(measuring, { id: 'stormglass', label: 'three replicas', system }, load);
    return {
      figures: [...disk, ...writes],
      notes: [`${load.clients} clients, values of ${load.bytes} bytes`],
    };
  } finally {
    await system.stop();
  }
}
