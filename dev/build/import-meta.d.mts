export function keepUrl(text: string, path: string, url: string): Promise<string>;
