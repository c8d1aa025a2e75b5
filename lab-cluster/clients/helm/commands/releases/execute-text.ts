// Runs the template of a flag, such as `--name-template`.
import { ExecError } from '../../../go-template/frame.ts';
import { ParseError } from '../../../go-template/parser.ts';
import { TemplateSet } from '../../../go-template/template-set.ts';
import type { GoValue } from '../../../go-template/values.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import type { HelmContext } from '../../cli/context.ts';
import { createHelmFunctions } from '../../functions/registry.ts';

export function executeText(ctx: HelmContext, name: string, text: string, data: GoValue): string {
  const set = new TemplateSet({
    functions: createHelmFunctions({ random: ctx.process.system.rng, nowMs: ctx.dateMs }),
    missingKey: 'invalid',
  });
  try {
    return set.execute(set.add({ name, text }), data);
  } catch (error) {
    if (error instanceof ParseError) fail(error.textFor(name));
    if (error instanceof ExecError) fail(error.message);
    throw error;
  }
}
