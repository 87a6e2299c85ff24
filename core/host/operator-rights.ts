/** Decides which requests need an operator's certificate. */
import type { ChangeRequest, ClientMessage, Request, TransferRequest } from '../client-messages.ts';
import type { DecodedCommand } from '../machine/commands.ts';

export function needsOperator(message: ClientMessage): message is ChangeRequest | TransferRequest | Request {
  if (message.type !== 'request') return message.type === 'change' || message.type === 'transfer';
  const command = message.command as DecodedCommand;
  if (command.kind === 'request') return command.op.f === 'setLimits';
  // No client of this package sends these two.
  return command.kind === 'expire' || command.kind === 'raiseTokens';
}
