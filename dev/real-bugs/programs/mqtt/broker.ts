/** An MQTT broker. */
import { createServer } from 'node:net';
import Aedes from 'aedes';

createServer(new Aedes().handle).listen(1883);
