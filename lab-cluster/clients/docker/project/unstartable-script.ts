// Recognises a Python script that Windows has saved in a form that cannot start, whatever its code is.
import { isUtf16 } from '../../../base/text/file-text.ts';
import type { ConditionTests, StartCondition } from '../../../components/node/images/conditions/condition-types.ts';

const WITH_ITS_OWN_COMMAND: ConditionTests = {
  ...{ from: undefined, before: undefined, except: [], entrypoint: 'used', user: undefined, dropped: [] },
  ...{ memoryBelow: undefined, heapAboveLimit: undefined, set: [], unset: [], env: {}, option: [], noOption: [] },
  ...{ mounted: undefined, notMounted: [], notPrivate: undefined, notOwned: undefined, cannotWrite: undefined },
  ...{
    exists: undefined,
    missing: undefined,
    fileHas: {},
    fileLacks: {},
    data: undefined,
    dataBefore: undefined,
    dataHas: [],
  },
};

/** `isExecuted`: the kernel reads the first line, because the command does not name Python. */
export function startFailureOf(path: string, bytes: string, isExecuted: boolean): StartCondition | undefined {
  const exit = {
    when: { ...WITH_ITS_OWN_COMMAND, notMounted: [path] },
    effect: 'exit',
    afterMs: 50,
    retryMs: 0,
  } as const;
  if (isUtf16(bytes) && path.endsWith('.py')) {
    const log = isExecuted
      ? `exec ${path}: exec format error`
      : `SyntaxError: Non-UTF-8 code in file ${path} on line 1, but no encoding declared`;
    return {
      ...exit,
      code: isExecuted ? 255 : 1,
      log,
      cause: `${path} is in UTF-16, which Python cannot read`,
      repair: 'Save it as UTF-8',
    };
  }
  // The carriage return becomes part of the last word. `env -S` would drop it.
  const [, program, option] = /^#! ?(?:\S*\/env +([^\s-]\S*)|\S*\/python[\d.]* +(-[a-zA-Z]+)) *\r\n/.exec(bytes) ?? [];
  if (!isExecuted || (program ?? option) === undefined) return undefined;
  const [code, log] =
    program === undefined
      ? [2, 'Unknown option: -']
      : [127, `/usr/bin/env: '${program}\\r': No such file or directory`];
  return {
    ...exit,
    code,
    log,
    cause: `the script ${path} has Windows line endings (CRLF)`,
    repair: 'Save it with LF line endings',
  };
}
