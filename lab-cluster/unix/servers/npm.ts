// npm: runs the scripts of package.json. Packages of the registry are not simulated.
import { toBytes, toText } from '../bytes.ts';
import { defineServer } from '../tool.ts';
import { recordLimit, noteOnUnlisted } from '../unsimulated.ts';

export const npm = defineServer({
  names: ['npm', 'npx', 'yarn'],
  folder: '/usr/local/bin',
  *run(process) {
    const words = process.argv
      .slice(1)
      .map(toText)
      .filter((word) => !word.startsWith('-'));
    const name = words[0] === 'run' ? (words[1] ?? '') : (words[0] ?? '');
    const content = process.files.readFile('package.json');
    const script = content.ok ? scriptIn(toText(content.value), name) : undefined;
    if (script !== undefined) {
      yield* process.print(toBytes(`\n> ${name}\n> ${script}\n\n`));
      yield* process.exec(['sh', '-c', toBytes(script)]);
    }
    const isInstall = /^(?:install|ci|i|add)$/.test(name);
    const why = isInstall ? recordLimit(process, 'packages of the npm registry') : `Missing script: "${name}"`;
    const note =
      isInstall || /^(?:|run|start|test)$/.test(words[0] ?? '') ? '' : noteOnUnlisted(process.argv[0] ?? 'npm', name);
    yield* process.complain(toBytes(`npm error ${why}\n${note}`));
    return 1;
  },
});

function scriptIn(text: string, name: string): string | undefined {
  try {
    const { scripts } = JSON.parse(text) as { readonly scripts?: Readonly<Record<string, unknown>> };
    const script = scripts !== undefined && Object.hasOwn(scripts, name) ? scripts[name] : undefined;
    return typeof script === 'string' ? script : undefined;
  } catch {
    return undefined;
  }
}
