// Reads dates like `Date.parse` on a computer whose time zone is UTC. So a history is the same on every computer.

const ISO_DAY = /^(?:\d{4}|[+-]\d{6})(?:-\d\d){0,2}$/;
const ZONE = /(?<![a-z])(?:z|utc?|gmt|[ecmp][sd]t)(?![a-z])|:\d\d?(?:\.\d+)?\s*(?:[ap]m\s*)?[+-]\d/i;
const COMMENT = /\([^)]*\)?/g;

/** Milliseconds since 1970, or NaN. */
export function parseDateMs(text: string): number {
  if (/\dZ$/.test(text)) return Date.parse(text);
  if (ISO_DAY.test(text)) return Date.parse(`${text}T00:00Z`);
  const plain = text.replaceAll(COMMENT, ' ');
  // Words before the first number are ignored, also the name of a zone.
  if (ZONE.test(plain.replace(/^\D+/, ''))) return Date.parse(plain);
  return Date.parse(/\dT\d/i.test(plain) ? `${plain}Z` : `${plain} UTC`);
}
