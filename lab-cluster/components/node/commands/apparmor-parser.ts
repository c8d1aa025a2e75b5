// apparmor_parser: loads profiles of AppArmor into the kernel of a node, replaces and removes them.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Bytes, Process } from '../../../unix/program.ts';
import { loadedProfiles, parseProfiles, showProfiles } from '../runtime/isolation/app-armor.ts';
import type { NodeCommand } from './command.ts';
import { noteOnUnlisted } from '../../../unix/unsimulated.ts';

export const appArmorParser: NodeCommand = ({ sim: { machine } }) =>
  function* run(process) {
    const words = process.argv.slice(1);
    const has = (letter: string, name: string): boolean =>
      words.some((word) => word === `--${name}` || (/^-\w+$/.test(word) && word.includes(letter)));
    const paths = words.filter((word) => !word.startsWith('-'));
    const unread = words.find((word) => /^-(?!(?:[KRTWaqr]+|-add|-quiet|-remove|-replace)$)/.test(word));
    if (unread !== undefined) yield* process.complain(noteOnUnlisted('apparmor_parser', unread));
    const loaded = loadedProfiles(machine);
    const fail = function* (message: Bytes): Task<number> {
      yield* process.complain(`${message}\n`);
      return 1;
    };
    for (const path of paths.length > 0 ? paths : [undefined]) {
      const text =
        path === undefined ? ({ ok: true, value: yield* readInput(process) } as const) : process.files.readFile(path);
      if (!text.ok) return yield* fail(`File ${path} not found, skipping... (${errorText(text.error)})`);
      const profiles = parseProfiles(text.value);
      if ('wrongLine' in profiles)
        return yield* fail(
          `AppArmor parser error${path === undefined ? ',' : ` for ${path}`} at line ${profiles.wrongLine}: syntax error`,
        );
      for (const profile of profiles) {
        const { name } = profile;
        if (has('R', 'remove')) {
          if (!loaded.delete(name))
            return yield* fail(`apparmor_parser: Unable to remove "${name}".  Profile doesn't exist`);
        } else if (loaded.has(name) && !has('r', 'replace'))
          return yield* fail(`apparmor_parser: Unable to add "${name}".  Profile already loaded`);
        else loaded.set(name, has('C', 'Complain') ? { ...profile, mode: 'complain' } : profile);
        showProfiles(machine);
      }
    }
    return 0;
  };

const MAX_INPUT_BYTES = 1 << 20;

function* readInput({ descriptors }: Process): Task<Bytes> {
  const input = descriptors.get(0);
  let text = '';
  while (input !== undefined && text.length < MAX_INPUT_BYTES) {
    const chunk = yield* input.read();
    if (chunk === '') break;
    text += chunk;
  }
  return text;
}
