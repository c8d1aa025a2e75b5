// envsubst of gettext: replaces `$NAME` and `${NAME}` in its input with variables of the environment.
import type { Bytes } from '../../program.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const REFERENCE = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;

export const envsubst = defineTool({
  names: ['envsubst'],
  folder: '/usr/bin',
  run: textTool({
    options: { letters: 'v', long: { variables: 'v' } },
    usage: '[OPTION] [SHELL-FORMAT]',
    *run(io, options) {
      const [format, ...more] = options.operands;
      if (more.length > 0) throw new ToolFailure('too many arguments');
      const wanted =
        format === undefined
          ? undefined
          : [...format.matchAll(REFERENCE)].map(([, plain, braced = '']) => plain ?? braced);
      if (options.has('v')) {
        if (wanted === undefined) throw new ToolFailure('missing arguments');
        for (const name of wanted) io.print(`${name}\n`);
        return 0;
      }
      const { environment } = io.process;
      return yield* io.forEachLine([], (line, hasNewline) =>
        io.print(substituteVariables(line, environment, wanted) + (hasNewline ? '\n' : '')),
      );
    },
  }),
});

/** Without `wanted`, replaces all names. */
export function substituteVariables(
  text: Bytes,
  values: ReadonlyMap<Bytes, Bytes>,
  wanted: readonly Bytes[] | undefined,
): Bytes {
  return text.replace(REFERENCE, (whole, plain: Bytes | undefined, braced: Bytes) =>
    wanted?.includes(plain ?? braced) === false ? whole : (values.get(plain ?? braced) ?? ''),
  );
}
