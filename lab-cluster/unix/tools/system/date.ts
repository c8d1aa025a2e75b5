// date: prints the time of the cluster.
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { parseDate } from '../gnu/parse-date.ts';
import { parseTime } from '../shared/parse-time.ts';
import { formatTime } from '../shared/time-text.ts';

/** The formats of -I. */
const ISO_FORMATS: Readonly<Record<string, string>> = {
  date: '%Y-%m-%d',
  hours: '%Y-%m-%dT%H+00:00',
  minutes: '%Y-%m-%dT%H:%M+00:00',
  seconds: '%Y-%m-%dT%H:%M:%S+00:00',
  ns: '%Y-%m-%dT%H:%M:%S,%N+00:00',
};

export const date = defineTool({
  names: ['date'],
  run: textTool({
    options: {
      letters: 'us:d:D:r:RI::3:',
      ignored: 'D',
      long: {
        utc: 'u',
        universal: 'u',
        date: 'd',
        reference: 'r',
        set: 's',
        'rfc-2822': 'R',
        'rfc-email': 'R',
        'iso-8601': 'I',
        'rfc-3339': '3',
      },
    },
    usage: '[OPTIONS] [+FMT] [[-s] TIME]',
    *run(io, options) {
      const operands = [...options.operands];
      const format = operands.find((operand) => operand.startsWith('+'));
      const other = operands.find((operand) => operand !== format);
      if (io.isGnu && other !== undefined && !/^\d{8}/.test(other)) throw new ToolFailure(`invalid date '${other}'`);
      if (options.has('s') || other !== undefined) {
        yield* io.complain(`${io.isGnu ? 'cannot set date' : "can't set date"}: Operation not permitted`);
        return 1;
      }
      io.print(`${formatTime(format?.slice(1) ?? formatOf(options), timeOf(io, options))}\n`);
      return 0;
    },
  }),
});

function formatOf(options: Options): Bytes {
  if (options.has('R')) return '%a, %d %b %Y %H:%M:%S +0000';
  const spaced = options.value('3');
  const precision = spaced ?? options.value('I');
  if (precision === undefined) return '%a %b %e %H:%M:%S UTC %Y';
  const name = Object.keys(ISO_FORMATS).find((known) => known.startsWith(precision === '' ? 'date' : precision));
  if (name === undefined) throw new UsageFailure(`invalid argument '${precision}' to '-I'`);
  const format = ISO_FORMATS[name] ?? '';
  return spaced === undefined ? format : format.replace('T', ' ').replace(',', '.');
}

/** Seconds since 1970. */
function timeOf({ process, isGnu }: ToolIo, options: Options): number {
  const { clock } = process.system;
  const now = clock.calendar.dateUs(clock.nowUs) / 1_000_000;
  const path = options.value('r');
  if (path !== undefined) {
    const facts = process.files.facts(path);
    if (!facts.ok) throw new ToolFailure(`${path}: ${errorText(facts.error)}`);
    return facts.value.modifiedAt;
  }
  const text = options.value('d');
  const time = text === undefined ? now : isGnu ? parseDate(text, now) : parseTime(text, now);
  if (time === undefined) throw new ToolFailure(`invalid date '${text}'`);
  return time;
}
