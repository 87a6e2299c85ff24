const post = async (path) => (await fetch(`http://api:3000/${path}`, { method: 'POST' })).status;

export const racy = () => post('racy');
export const right = () => post('right');
