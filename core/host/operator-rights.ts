/** Decides which requests need an operator's certificate. */
import type { ChangeRequest, ClientMessage, TransferRequest } from '../client-messages.ts';

export function needsOperator(message: ClientMessage): message is ChangeRequest | TransferRequest {
  return message.type === 'change' || message.type === 'transfer';
}
