/** Where the Sentinels are: `SENTINELS=sentinel-1:26379,sentinel-2:26379`. */
export function groupFrom({ SENTINELS }) {
  return SENTINELS.split(',').map((address) => {
    const [host, port] = address.split(':');
    return { host, port: Number(port) };
  });
}
