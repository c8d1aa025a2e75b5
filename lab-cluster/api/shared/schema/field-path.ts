// Converts paths into an object between lists of steps and upstream's text form.

export type Path = readonly (string | number)[];

/** For example `spec.containers[0].image`. */
export function printPath(path: Path): string {
  let text = '';
  for (const step of path) text += typeof step === 'number' ? `[${step}]` : text === '' ? step : `.${step}`;
  return text;
}

/** Parses the field of an error, like `data[a/b]` or `spec.ports[0].port`. */
export function parsePath(field: string): Path {
  const path: (string | number)[] = [];
  for (const [, bracketed, plain] of field.matchAll(/\[([^\]]*)\]|([^.[\]]+)/g)) {
    if (plain !== undefined) path.push(plain);
    else path.push(/^\d+$/.test(bracketed ?? '') ? Number(bracketed) : (bracketed ?? ''));
  }
  return path;
}

/** The value at `path`, or undefined. */
export function valueAt(object: unknown, path: Path): unknown {
  let value = object;
  for (const step of path) {
    if (typeof value !== 'object' || value === null) return undefined;
    value = (value as Readonly<Record<string | number, unknown>>)[step];
  }
  return value;
}

/** Whether `path` leads to the field at `parent`, or to one inside it. */
export function isBelow(path: Path, parent: Path): boolean {
  return parent.length <= path.length && parent.every((step, at) => String(step) === String(path[at]));
}
