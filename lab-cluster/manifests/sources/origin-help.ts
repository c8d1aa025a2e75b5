// The hover text of a rendered field: the value, the template's line or the patch that set it. It shows no value, which
// may be secret.
import type { Place } from '../../clients/rendering/rendering.ts';
import type { Blame } from './blame.ts';
import { placeName } from './places.ts';
import type { Rendered } from './source-problems.ts';

const MAX_VALUES = 6;

export function originMarkdown({ source, files }: Rendered, { place, origin, key }: Blame): string {
  const named = (at: Place): string => code(placeName(files, source.path, at));
  const values = key !== undefined && origin.values.length <= 1 ? [{ key, place }] : origin.values;
  const lines = values
    .slice(0, MAX_VALUES)
    .map(
      (value) =>
        `Value ${code(value.key)}${value.place === undefined ? ', which no file sets' : ` in ${named(value.place)}`}`,
    );
  const through = origin.through.map((at) => `, through ${named(at)}`).join('');
  return [...lines, `${source.type === 'chart' ? 'Written' : 'Set'} by ${named(origin.place)}${through}`].join('\n\n');
}

/** The user's text must not end the code span. */
export function code(text: string): string {
  return `\`${text.replace(/[`\r\n]/g, ' ')}\``;
}

/** The fence is longer than any run of backticks in the text. */
export function codeBlock(language: string, text: string): string {
  const fence = '`'.repeat((text.match(/`+/g) ?? []).reduce((length, run) => Math.max(length, run.length + 1), 3));
  return `${fence}${language}\n${text}\n${fence}`;
}
