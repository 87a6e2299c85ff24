// What the clients do.
import { GroupClient } from 'stormglass/host';

const group = new GroupClient({ peers: [1, 2, 3].map((n) => `replica-${n}:7000`), insecure: true });

export const get = ({ key }: { key: string }) => group.get(key);
export const put = ({ key, value }: { key: string; value: string }) => group.put(key, value);
