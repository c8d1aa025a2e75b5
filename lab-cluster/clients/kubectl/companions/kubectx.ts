// The program `kubectx`: lists, switches, renames and deletes the contexts of the kubeconfig.
// Simplified: it prints no colours, and has no menu.
import type { Context } from '../cli/context.ts';
import { fail } from '../cli/errors.ts';
import { KubeconfigEditor } from '../config/kubeconfig-editor.ts';
import { type Companion, defineRoot } from './companion.ts';
import { previousChoice, savePreviousChoice } from './previous-choice.ts';

export const kubectx: Companion = {
  errorPrefix: 'error: ',
  gaps: [
    {
      commands: [''],
      flags: '--version -V --shell -s --readonly -r',
      advice: '"kubectx --help" lists what this kubectx can do',
    },
  ],
  *offers(ctx) {
    return contextNames(ctx);
  },
  root: defineRoot({
    name: 'kubectx',
    summary:
      'List the contexts of the kubeconfig, or switch to one. "-" is the previous context, and "." the current one',
    usage: '[NAME | - | NEW_NAME=NAME] [flags]',
    flags: {
      current: { type: 'boolean', short: 'c', help: 'Print the current context.' },
      delete: { type: 'boolean', short: 'd', help: 'Delete the named contexts.' },
      unset: { type: 'boolean', short: 'u', help: 'Leave the kubeconfig without a current context.' },
    },
    *run(ctx, { args, flags }) {
      const editor = new KubeconfigEditor(ctx);
      const [word] = args;
      if (flags.current)
        return yield* ctx.print(`${editor.merged.currentContext || fail('current-context is not set')}\n`);
      if (flags.unset) {
        editor.useContext('');
        return yield* ctx.complain('✔ Active context unset for kubectl.\n');
      }
      if (word === undefined)
        return yield* ctx.print(
          flags.delete
            ? fail("'-d' needs arguments")
            : contextNames(ctx)
                .map((name) => `${name}\n`)
                .join(''),
        );
      if (!flags.delete && args.length > 1) fail('too many arguments');
      for (const each of args) {
        const result = flags.delete
          ? remove(editor, each)
          : /^[^=]+=[^=]+$/.test(each)
            ? rename(editor, each)
            : use(ctx, editor, each);
        yield* ctx.complain(`✔ ${result}\n`);
      }
    },
  }),
};

function contextNames(ctx: Context): readonly string[] {
  return [...new KubeconfigEditor(ctx).merged.contexts.keys()].sort();
}

function use({ process }: Context, editor: KubeconfigEditor, word: string): string {
  const name = existing(
    editor,
    word === '-' ? (previousChoice(process, 'kubectx') ?? fail('no previous context found')) : word,
  );
  const { currentContext } = editor.merged;
  editor.useContext(name);
  if (name !== currentContext) savePreviousChoice(process, 'kubectx', currentContext);
  return `Switched to context "${name}".`;
}

function rename(editor: KubeconfigEditor, pair: string): string {
  const [newName = '', word = ''] = pair.split('=');
  const name = existing(editor, word);
  editor.remove('contexts', name);
  editor.remove('contexts', newName);
  editor.update('contexts', newName, editor.merged.contexts.get(name) ?? {});
  if (name === editor.merged.currentContext) editor.useContext(newName);
  return `Context ${name} renamed to ${newName}.`;
}

function remove(editor: KubeconfigEditor, word: string): string {
  const name = existing(editor, word);
  editor.remove('contexts', name);
  return `Deleted context ${name}.`;
}

function existing({ merged }: KubeconfigEditor, word: string): string {
  const name = word === '.' ? merged.currentContext : word;
  return merged.contexts.has(name) ? name : fail(`no context exists with the name: "${name}"`);
}
