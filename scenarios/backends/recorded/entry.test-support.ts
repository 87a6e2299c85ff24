/** Makes entries of a HAR file. */
type Headers = { readonly [name: string]: string };
interface More {
  readonly status?: number;
  readonly headers?: Headers;
  readonly given?: Headers;
}

export function entry(
  line: string,
  sent?: unknown,
  answer: unknown = {},
  { status = 200, headers, given }: More = {},
) {
  const [method, target] = line.split(' ') as [string, string];
  const listed = (all: Headers = {}) => Object.entries(all).map(([name, value]) => ({ name, value }));
  const content = (data: unknown) => ({ mimeType: 'application/json', text: JSON.stringify(data) });
  const url = new URL(target, 'https://shop.example.com').href;
  return {
    request: {
      method,
      url,
      headers: listed(headers),
      ...(sent !== undefined && { postData: content(sent) }),
    },
    response: { status, headers: listed(given), content: content(answer) },
  };
}
