// cp: copies files and folders.
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { copyTree, type CopyTraits } from '../shared/copy-tree.ts';
import { findTargets } from '../shared/targets.ts';

export const cp = defineTool({
  names: ['cp'],
  run: textTool({
    options: {
      letters: 'arPLHpfinlsTut:Rdv',
      long: {
        archive: 'a',
        force: 'f',
        interactive: 'i',
        'no-clobber': 'n',
        dereference: 'L',
        'symbolic-link': 's',
        link: 'l',
        recursive: 'r',
        'no-target-directory': 'T',
        'target-directory': 't',
        update: 'u',
        verbose: 'v',
      },
    },
    usage: '[-arPLHpfinlsTu] SOURCE... DEST',
    *run(io, options) {
      const traits = { ...traitsOf(options), isVerbose: io.isGnu && options.has('v') };
      let exitCode = 0;
      for (const { from, to } of findTargets(io, options)) if (!(yield* copyTree(io, from, to, traits))) exitCode = 1;
      return exitCode;
    },
  }),
});

function traitsOf(options: Options): CopyTraits {
  const has = (letters: Bytes): boolean => letters.split('').some((letter) => options.has(letter));
  const isRecursive = has('arR');
  const last = options.given.findLast(({ letter }) => 'LHPda'.includes(letter))?.letter;
  return {
    isRecursive,
    links:
      last === 'L'
        ? 'follow'
        : last === 'H'
          ? 'follow arguments'
          : last !== undefined || isRecursive
            ? 'keep'
            : 'follow',
    keepsFacts: has('ap'),
    isForced: has('f'),
    asks: has('i'),
    keepsExisting: has('n'),
    onlyNewer: has('u'),
    ...(has('l') && { linksInstead: 'hard' as const }),
    ...(has('s') && { linksInstead: 'symbolic' as const }),
  };
}
