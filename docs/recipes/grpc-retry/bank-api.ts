import grpc from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';

export type Payment = { invoice: string; amount: number };
export const Bank = grpc.loadPackageDefinition(loadSync('bank.proto')).Bank as grpc.ServiceClientConstructor;
