// Gives the content of a link in formats 1 to 3 today's shape. The reader checks the result, so wrong fields pass
// through.
import { isPlainObject } from '../api/shared/object/plain-object.ts';
import { DEFAULT_START_MS } from '../base/sim/calendar.ts';
import { withLostFiles } from './volume-texts.ts';

type Fields = Readonly<Record<string, unknown>>;

export function migrateLink(content: unknown, format: number): unknown {
  if (format > 3 || !isPlainObject(content)) return content;
  if (format < 3) return withStartAsResult(content);
  return isPlainObject(content['result']) ? { ...content, result: withLostFiles(content['result']) } : content;
}

/**
 * If the history was too long, formats 1 and 2 held the stored state as the start of a history without inputs or an
 * end.
 */
function withStartAsResult(content: Fields): Fields {
  const { history, ...link } = content;
  const { start, inputs, end } = isPlainObject(history) ? history : {};
  if (end !== undefined || !isPlainObject(start) || !Array.isArray(inputs) || inputs.length > 0) return content;
  const { calendarMs = DEFAULT_START_MS } = isPlainObject(link['options']) ? link['options'] : {};
  return { ...link, result: { state: start, dateMs: Number(calendarMs) + Number(start['timeUs']) / 1000 } };
}
