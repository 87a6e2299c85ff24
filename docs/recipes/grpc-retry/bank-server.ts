// Records a payment at once, and responds later.
import grpc from '@grpc/grpc-js';
import { Bank, type Payment } from './bank-api.ts';

const payments: Payment[] = [];
const server = new grpc.Server();
server.addService(Bank.service, {
  pay({ request }: grpc.ServerUnaryCall<Payment, object>, answer: grpc.sendUnaryData<object>) {
    payments.push(request);
    setTimeout(() => answer(null, {}), 300); // Books it.
  },
  list(stream: grpc.ServerWritableStream<object, Payment>) {
    for (const payment of payments) stream.write(payment);
    stream.end();
  },
});
server.bindAsync('0.0.0.0:50051', grpc.ServerCredentials.createInsecure(), () => {});
