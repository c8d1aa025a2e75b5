// `kubectl get`: prints objects.
import { allNamespacesFlag, fieldSelectorFlag, fileFlags, findObjects, selectorFlag } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import { accepted } from '../cli/context.ts';
import { failIfAny } from '../cli/errors.ts';
import { createPrinter, listOf, printFlags } from '../print/printer.ts';

export const get = defineCommand({
  name: 'get',
  summary: 'Display one or many resources',
  completes: 'objects',
  flags: {
    ...printFlags,
    ...fileFlags,
    ...selectorFlag,
    ...fieldSelectorFlag,
    ...allNamespacesFlag,
    raw: { type: 'string', help: 'A path to request from the server.' },
  },
  *run(ctx, { args, flags }) {
    if (flags.raw !== '') {
      const { raw, body } = accepted(yield* ctx.send({ method: 'GET', path: flags.raw }));
      return yield* ctx.print(raw?.text ?? JSON.stringify(body));
    }
    const printer = createPrinter(ctx, flags);
    const { targets, errors, isSingle } = yield* findObjects(ctx, { ...flags, args, listsByDefault: true });
    const objects = targets.map(({ object }) => object);
    for (const object of isSingle ? objects : [listOf(objects)]) yield* ctx.print(printer(object));
    failIfAny(errors);
  },
});
