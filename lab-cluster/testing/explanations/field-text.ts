// Prints plain data on one line, for golden files. Times are in seconds, and empty or false fields are left out.

export function fieldsText(fields: object): string {
  return [...fieldTexts(fields).values()].join(' ');
}

/** `name=value` by the name of the field. A true flag has only its name. */
export function fieldTexts(fields: object): ReadonlyMap<string, string> {
  const entries: readonly (readonly [string, unknown])[] = Object.entries(fields);
  return new Map(entries.filter(([, value]) => !isEmpty(value)).map(([name, value]) => [name, fieldText(name, value)]));
}

export function secondsText(us: number): string {
  return String(Math.round(us / 1000) / 1000);
}

function isEmpty(value: unknown): boolean {
  return value === undefined || value === false || value === '' || (Array.isArray(value) && value.length === 0);
}

function fieldText(name: string, value: unknown): string {
  if (value === true) return name;
  if (name.endsWith('Us') && typeof value === 'number') return `${name.slice(0, -2)}=${secondsText(value)}`;
  if (/path$/i.test(name) && Array.isArray(value))
    return `${name}=${value.join('.').replace('spec.template.spec', 'template')}`;
  if (name === 'words') return `"${[value].flat().join(' | ')}"`;
  return `${name}=${valueText(value)}`;
}

function valueText(value: unknown): string {
  if (Array.isArray(value)) return value.map(valueText).join(',');
  if (typeof value === 'object' && value !== null) return `(${fieldsText(value)})`;
  return typeof value === 'string' && !/\s/.test(value) ? value : JSON.stringify(value);
}
