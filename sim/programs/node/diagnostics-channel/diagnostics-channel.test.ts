import { test } from 'vitest';
import { expectSameAsNode } from '../../same-as-node.test-support.ts';

test('subscribers hear a channel by its name, until they leave', () =>
  expectSameAsNode(`
    import channels from 'node:diagnostics_channel';
    const hear = (message, name) => console.log(name, message);
    channels.subscribe('orders', hear);
    channels.channel('orders').publish(1);
    console.log(channels.hasSubscribers('orders'), channels.unsubscribe('orders', hear), channels.hasSubscribers('orders'));
    channels.channel('orders').publish(2);`));
