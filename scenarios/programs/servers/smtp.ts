/** A mail server as a service. */
import { inspect } from 'node:util';
import { findOptional } from '../../../sim/platform/optional-package.ts';
import { slashed } from '../../../sim/platform/real-paths.ts';
import { serverProgram } from '../../../sim/programs/servers/index.ts';
import { checkOptions } from '../../engine/author/check-options.ts';
import { ScenarioError } from '../../engine/input/scenario-error.ts';
import type { Service } from '../services/service.ts';
import { optional } from '../../../sim/faults/nemesis/option-schema.ts';
import type { OptionsOf } from '../../../sim/faults/nemesis/option-schema.ts';

export type { Mail } from '../../../sim/programs/servers/smtp/mail.ts';

const smtpOptions = {
  /** A port besides 25, 587 and 1025. */
  port: optional<number>(checkPort),
};

/** Options of `smtp()`. */
export interface SmtpOptions extends OptionsOf<typeof smtpOptions> {}

const PORTS = [25, 587, 1025];
const MAILBOX_PORT = 80;

/**
 * An SMTP server that accepts any mail, without login and TLS: `services({ mail: smtp(), … })`.
 * `GET http://mail/messages` lists the mails. Requires the packages `smtp-server` and `postal-mime`.
 * @throws ScenarioError if a package is missing, or if the port is invalid
 */
export function smtp(options: SmtpOptions = {}): Service {
  checkOptions('smtp()', options, smtpOptions);
  const { port = PORTS[0]! } = options;
  const env = {
    SMTP_PORTS: [...new Set([...PORTS, port])].join(' '),
    SMTP_SERVER: mainOf('smtp-server'),
    MAIL_PARSER: mainOf('postal-mime'),
  };
  return { run: serverProgram('smtp'), env };
}

function mainOf(name: string): string {
  const main = findOptional(name);
  if (main !== null) return slashed(main);
  throw new ScenarioError(
    `smtp() needs the package ${name}.`,
    'Install it: npm install --save-dev smtp-server postal-mime',
  );
}

function checkPort(port: number): void {
  if (!Number.isInteger(port) || port < 1 || port > 65_535 || port === MAILBOX_PORT)
    throw new ScenarioError(
      `port of smtp() must be a whole number from 1 to 65535, and not ${MAILBOX_PORT}; got ${inspect(port)}.`,
      'Write port: 2525.',
    );
}
