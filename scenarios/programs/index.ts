/**
 * The main entry with the names for programs. Its `scenario` and `plantedScenario` replace those of the
 * testbed.
 */
import '../../reports/programs/layer.ts';
import '../testing/programs/parts.ts';
import './layer.ts';

export * from '../index.ts';
export { scenario } from './scenario.ts';
export { plantedScenario } from '../bugs/programs/planted-scenario.ts';
export {
  allDone,
  atMostHolders,
  atMostOnce,
  checkNotes,
  converges,
  inOrder,
  inSequence,
  lostUpdates,
  nothingLost,
} from '../../properties/programs/index.ts';
export type {
  AllDoneOptions,
  ConvergesOptions,
  AtMostHoldersOptions,
  AtMostOnceOptions,
  InOrderOptions,
  InSequenceOptions,
  LostUpdatesOptions,
  Note,
  NothingLostOptions,
} from '../../properties/programs/index.ts';
export { raftScenario } from './own-raft/raft-scenario.ts';
export type { RaftOptions, RaftReplica } from './own-raft/options.ts';
export type { ReadMessage, ReplicaMessage } from './messages/translation.ts';
export { barrierScenario, electionScenario, lockScenario } from './card/card-scenario.ts';
export type { BarrierOptions, CardOptions, ElectionOptions, LockOptions } from './card/options.ts';
export { calls } from './services/clients/calls.ts';
export { transactionCalls } from './services/clients/transaction-calls.ts';
export type { TransactionCallsOptions } from './services/clients/transaction-calls.ts';
export type { CallContext, CallFields, CallsOptions } from './services/clients/calls.ts';
export { combined } from './services/clients/combined.ts';
export * from './servers/balancer.ts';
export * from './each-step/at-each-step.ts';
export * from './servers/group.ts';
export * from './servers/mongodb.ts';
export * from './servers/postgres.ts';
export * from './servers/redis.ts';
export * from './servers/sentinel.ts';
export * from './servers/smtp.ts';
export * from './servers/stub.ts';
export { services } from './services/services.ts';
export type {
  Client,
  Environment,
  Service,
  ServicesOptions,
  ServicesOptionsWithClient,
  SetupJob,
} from './services/services.ts';
export type { ComputeHeaders, HeadersOption, OutgoingRequest } from './services/clients/signing.ts';
export type { CommandAnswer, CommandCall, CommandStub } from '../../sim/programs/index.ts';
export { secretValue } from './services/secret-value.ts';
export type { SecretValueOptions } from './services/secret-value.ts';
export { clientScenario } from './public-client/scenarios.ts';
