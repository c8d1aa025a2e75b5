// A variable or a script in a container that has a line end too many.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { defineRule } from '../../rule.ts';
import { commandLinesOf, scriptOf, type Word } from '../reading/command-lines.ts';
import { forContainers } from '../reading/pod-rule.ts';

const causes = defineWording({
  trailingNewline: ({ name, path, value }: { name: string; path: Path; value: string }) => ({
    state: 'has a variable with a trailing newline',
    because: `the value of ${name} ends with a newline, which YAML keeps after | and >`,
    repair: { ...safe('Remove the newline, or write |- or >-'), edits: [{ op: 'set', path, value: value.trimEnd() }] },
  }),
  scriptWithCrLf: ({ script }: { script: Word }) => ({
    state: 'has a script that cannot run',
    because: 'the lines of the script end with CR LF, and on Linux the CR becomes part of the last word of each line',
    repair: {
      ...safe('Use LF line endings'),
      edits: [{ op: 'set', path: script.path, value: script.text.replaceAll('\r\n', '\n') }],
    },
  }),
});

export const damagedVariable = defineRule<Finding>(
  forContainers(function* (placed) {
    for (const [index, { name, value = '' }] of (placed.container.env ?? []).entries()) {
      if (!value.endsWith('\n') || !/^[^\s{[<-]\S*\r?\n$/.test(value)) continue;
      const path = [...placed.path, 'env', index, 'value'];
      yield { name: 'stray-line-end', outcome: 'may-fail', path, ...causes.trailingNewline({ name, path, value }) };
    }
    for (const line of commandLinesOf(placed)) {
      const script = scriptOf(line);
      if (script?.text.includes('\r\n') !== true) continue;
      yield {
        name: 'stray-line-end',
        outcome: 'may-fail',
        stopsPod: 'at-start',
        path: script.path,
        ...causes.scriptWithCrLf({ script }),
      };
    }
  }),
);
