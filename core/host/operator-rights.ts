/** Decides which requests need an operator's certificate. */
import type { ClientMessage } from '../client-messages.ts';
import type { DecodedCommand } from '../machine/commands.ts';

/** @returns the rest of "it asked to …", if only an operator may do that; otherwise `null` */
export function operatorsWorkIn(message: ClientMessage): string | null {
  if (message.type === 'change') return 'change the members';
  if (message.type === 'transfer') return 'move the leadership';
  if (message.type !== 'request') return null;
  const command = message.command as DecodedCommand;
  const asked = command.kind === 'request' ? command.op.f : command.kind;
  if (asked === 'setLimits') return 'set limits';
  if (asked === 'forceWrite') return 'force a write';
  if (asked === 'upgradeMachine' || asked === 'useMachine') return 'change the state machine';
  // No client of this package sends these two.
  if (command.kind === 'expire') return 'end sessions or leases';
  return command.kind === 'raiseTokens' ? 'raise the fencing tokens' : null;
}
