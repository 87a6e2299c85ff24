import { getOneMessage, sendMessage } from 'execa';

const { numbers } = await getOneMessage();
await sendMessage(new Map([['sum', numbers.reduce((a, b) => a + b)]]));
