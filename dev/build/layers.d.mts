export type Layer = 'testbed' | 'programs' | 'backends' | 'entry';
export function layerOf(file: string): Layer;
