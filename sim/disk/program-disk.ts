/** What the file system of programs needs of the simulated disk, beyond the port. */
import type { Disk, FileHandle } from '../../core/ports.ts';

export interface ProgramDisk extends Required<Disk> {
  /** The first bytes of a file, for a timeline. No fault applies, so recording changes no run. */
  peek(file: FileHandle, length: number): Uint8Array;
  /** How long a read or a write hangs that begins now. */
  waitUs(): number;
  /** What was just created stands for a part of the image, whose name has always been durable. */
  keepNewestName(): void;
  /** Where the folder with these notes is now, if it still exists. */
  folderWith(notes: object): string | undefined;
  /**
   * The host runs a built-in server. Those do not simulate what the real ones do after a failed read or write
   * or with a damaged state file, so they get neither.
   */
  spare(): void;
}
