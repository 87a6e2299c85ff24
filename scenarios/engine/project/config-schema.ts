/** The schema of a configuration file. */
import { z } from 'zod';

export const configSchema = z.strictObject({
  /** Glob patterns of scenario files, relative to the configuration. One that begins with `!` excludes. */
  scenarios: z.union([z.string().min(1), z.array(z.string().min(1)).min(1)]).optional(),
  /** Folder for repro files. */
  out: z.string().min(1).optional(),
  /** Runs go on past findings that contain one of these texts. */
  ignore: z.array(z.string().min(1)).optional(),
  workers: z.int().min(1).max(256).optional(),
  /** Processor time after which an event counts as endless, in ms. */
  eventLimitMs: z.int().min(100).optional(),
});

export type StormglassConfig = z.infer<typeof configSchema>;
