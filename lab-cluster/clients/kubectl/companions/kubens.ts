// The program `kubens`: lists the namespaces, and sets that of the current context.
// Simplified: it prints no colours, and has no menu.
import { namesOf } from '../cli/completion.ts';
import { accepted } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import { KubeconfigEditor } from '../config/kubeconfig-editor.ts';
import { type Companion, defineRoot } from './companion.ts';
import { previousChoice, savePreviousChoice } from './previous-choice.ts';

export const kubens: Companion = {
  errorPrefix: 'error: ',
  gaps: [{ commands: [''], flags: '--version -V', advice: '"kubens --help" lists what this kubens can do' }],
  offers: (ctx) => namesOf(ctx, 'namespaces'),
  root: defineRoot({
    name: 'kubens',
    summary: 'List the namespaces, or make one the default of the current context. "-" is the previous namespace',
    usage: '[NAME | -] [flags]',
    argumentCount: [0, 1],
    flags: {
      current: { type: 'boolean', short: 'c', help: 'Print the current namespace.' },
      force: { type: 'boolean', short: 'f', help: 'Switch even if the namespace does not exist.' },
      unset: { type: 'boolean', short: 'u', help: 'Return to the namespace default.' },
    },
    *run(ctx, { args, flags }) {
      const editor = new KubeconfigEditor(ctx);
      const context = editor.merged.currentContext || fail('current-context is not set');
      const current = ctx.namespace;
      if (flags.current) return yield* ctx.print(`${current}\n`);
      const word = flags.unset ? 'default' : args[0];
      if (word === undefined)
        return yield* ctx.print((yield* namesOf(ctx, 'namespaces')).map((name) => `${name}\n`).join(''));
      const file = `kubens/${context.replaceAll('/', '-')}`;
      const name =
        word === '-'
          ? (previousChoice(ctx.process, file) ?? fail(`No previous namespace found for current context (${context})`))
          : word;
      if (!flags.force && !flags.unset) {
        const response = yield* ctx.send({ method: 'GET', path: `/api/v1/namespaces/${encodeURIComponent(name)}` });
        if (response.code === 404 || name === '') fail(`no namespace exists with name "${name}"`);
        accepted(response);
      }
      editor.update('contexts', context, { namespace: name });
      if (name !== current) savePreviousChoice(ctx.process, file, current);
      yield* ctx.complain(`✔ Active namespace is "${name}"\n`);
    },
  }),
};
