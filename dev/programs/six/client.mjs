async function send(method, path) {
  const response = await fetch(`http://club${path}`, { method });
  const body = await response.text();
  if (response.status >= 500) throw new Error(`${response.status} for ${path}`);
  return body;
}

export const earn = ({ member }) => send('POST', `/points/${member}`);
export const join = ({ name }) => send('POST', `/members/${name}`);
export const forecast = () => send('GET', '/forecast');
export const news = () => send('GET', '/news');
