import assert from 'node:assert/strict';

const read = async (host: string, project: string) =>
  (await fetch(`http://${host}/projects/${project}/flags`)).json();

export async function setFlag({ project, flag, value }: { project: string; flag: string; value: number }) {
  const answer = await fetch(`http://admin/projects/${project}/flags/${flag}/${value}`, { method: 'PUT' });
  if (!answer.ok) throw new Error(`HTTP ${answer.status}`);
}

export async function evaluate({ project }: { project: string }) {
  return read('edge', project);
}

export async function edgeServesCurrentFlags() {
  for (const project of ['web', 'ios', 'android', 'billing'])
    assert.deepEqual(await read('edge', project), await read('admin', project));
}
