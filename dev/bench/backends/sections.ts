/** The benchmarks of programs and backends. */
import type { Section } from '../section.ts';
import * as application from './application.ts';
import * as campaign from './campaign.ts';
import * as services from './services.ts';
import * as stores from './stores.ts';
import * as trials from './trials.ts';

export const sections: readonly Section[] = [services, stores, trials, campaign, application];
